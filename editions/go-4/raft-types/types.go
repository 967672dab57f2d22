package raft

import (
	"fmt"
	"reflect"
	"unsafe"
)

type labsPersister = Persister
type labsApplyMsg = ApplyMsg

var labsNodeOf = LabsNode

// LabsServices returns the Raft server that a service has in a field, from which the course's tester takes it too, and what
// serves RPCs: the service, Raft, and the servers between them, where one service stands on another, such as that of Lab 3.
func LabsServices(service interface{}) (*Raft, []interface{}) {
	s := labsSearch{reach: map[uintptr]bool{}}
	if !s.reachesRaft(reflect.ValueOf(service)) {
		panic(fmt.Sprintf("%T has no field of type *raft.Raft, from which the tester takes the service's Raft server", service))
	}
	return s.raft, s.services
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
