package raft

import (
	"fmt"
	"reflect"
	"unsafe"

	"MODULE/labrpc"
	labsnode "MODULE/labsnode"
)

type labsPersister = Persister
type labsApplyMsg = ApplyMsg

var labsNodeOf = LabsNode

// LabsProgram takes the Raft server from a field of the service, as the course's tester does. RPCs go to the service, to Raft,
// and to the servers between them, where one service stands on another, such as that of Lab 3.
func LabsProgram(service interface{}) labsnode.Program {
	labsnode.KillsAtEnd(service)
	s := labsSearch{reach: map[uintptr]bool{}}
	if !s.reachesRaft(reflect.ValueOf(service)) {
		panic(fmt.Sprintf("%T has no field of type *raft.Raft, from which the tester takes the service's Raft server", service))
	}
	for _, each := range s.services {
		if _, isRaft := each.(*Raft); !isRaft && each != service {
			labrpc.Unserved = append(labrpc.Unserved, each)
		}
	}
	return labrpc.Replica(s.raft.GetState, s.services...)
}

type labsSearch struct {
	raft     *Raft
	services []interface{}
	// Address of a struct → does it lead to Raft?
	reach map[uintptr]bool
}

// reachesRaft follows pointers from a struct, and keeps every one that leads to Raft.
func (s *labsSearch) reachesRaft(pointer reflect.Value) bool {
	if reaches, isKnown := s.reach[pointer.Pointer()]; pointer.IsNil() || isKnown {
		return reaches
	}
	s.reach[pointer.Pointer()] = false
	reaches := false
	if rf, ok := pointer.Interface().(*Raft); ok {
		s.raft, reaches = rf, true
	} else {
		for i := 0; i < pointer.Elem().NumField(); i++ {
			field := pointer.Elem().Field(i)
			if field.Kind() == reflect.Ptr && field.Type().Elem().Kind() == reflect.Struct {
				// Also where the field is not exported.
				open := reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
				reaches = s.reachesRaft(open) || reaches
			}
		}
	}
	if reaches {
		s.reach[pointer.Pointer()] = true
		s.services = append(s.services, pointer.Interface())
	}
	return reaches
}
