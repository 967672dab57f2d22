package raft

import (
	"fmt"
	labsreflect "reflect"

	"MODULE/labrpc"
	labsnode "MODULE/labsnode"
)

// Where a service stands on top of Raft, the harness sees what goes from one to the other: the submission's own Make and
// Snapshot begin with calls of these functions.

// The node of the one Raft server that a program has.
var labsObserved *labsnode.Node

// labsObserve returns the channel for Raft, with a goroutine between Raft and the service.
func labsObserve(persister *labsPersister, applyCh chan<- labsApplyMsg) chan labsApplyMsg {
	n, own := labsNodeOf(persister), make(chan labsApplyMsg)
	labsObserved = n
	relay := &labsRelay{from: own}
	labsRelays = append(labsRelays, relay)
	go func() {
		defer relay.release()
		defer labsPassOnClose(own, applyCh)
		for m := range own {
			// The servers of a group that shares a node have no disk, and nobody watches them.
			if n != nil {
				labsnode.Mute()
				labsShow(n, m)
				labsnode.Unmute()
			}
			applyCh <- m
			relay.release()
		}
	}()
	return own
}

// A labsRelay is such a goroutine. It must not act as a buffer, which would hide deadlocks between Raft and the service.
type labsRelay struct {
	from chan labsApplyMsg
	// Closed when the service has taken the next message; nil: nobody waits for that.
	taken chan struct{}
}

var labsRelays []*labsRelay

func (r *labsRelay) release() {
	if taken := r.taken; taken != nil {
		r.taken = nil
		close(taken)
	}
}

// labsTaken is called before each send statement of Raft. It returns what the sender then waits for; nil: nothing.
//
//go:noinline
func labsTaken(channel interface{}) chan struct{} {
	for _, r := range labsRelays {
		if labsreflect.ValueOf(channel).Pointer() == labsreflect.ValueOf(r.from).Pointer() {
			if r.taken == nil {
				r.taken = make(chan struct{})
			}
			return r.taken
		}
	}
	return nil
}

// labsPassOnClose makes the two channels act as one after Kill: if either is closed, so is the other. A send then panics
// at the student's line.
func labsPassOnClose(own chan labsApplyMsg, applyCh chan<- labsApplyMsg) {
	if !labsnode.IsKilled {
		return
	}
	isClosedByService := recover() != nil
	defer func() { recover() }()
	if isClosedByService {
		close(own)
	} else {
		close(applyCh)
	}
}

func labsShow(n *labsnode.Node, m labsApplyMsg) {
	index, snapshot := labrpc.ReadApplyMsg(m)
	switch {
	case index > 0:
		n.Apply(index, labrpc.Command(m.Command), false)
	case snapshot != nil && snapshot.IsOpaque:
		n.Observe("opaque-snapshot", "null")
	case snapshot != nil:
		n.ApplySnapshot(snapshot.Index, snapshot.Term, snapshot.Data, false)
	}
}

func labsObserveSnapshot(index int, snapshot []byte) {
	if labsObserved == nil {
		return
	}
	labsObserved.Observe("snapshot", fmt.Sprintf(`{"index":%d,"length":%d}`, index, len(snapshot)))
}

// labsPersisterIn takes the tester's persister out of a student's interface. Without it, a run cannot be judged.
func labsPersisterIn(value interface{}) *labsPersister {
	persister, ok := value.(*labsPersister)
	if !ok {
		labsnode.Lacks("another kind of Persister")
		panic("Make has not received the tester's persister")
	}
	return persister
}
