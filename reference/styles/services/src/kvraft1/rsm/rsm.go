// Package rsm finds a waiting request by its random ticket, and polls for a change of term.
package rsm

import (
	"math/rand"
	"sync"
	"time"

	"6.824/kvsrv1/rpc"
	"6.824/labrpc"
	"6.824/raft1"
	"6.824/raftapi"
	"6.824/tester1"
)

type Op struct {
	Ticket int64
	Body   any
}

type StateMachine interface {
	DoOp(any) any
	Snapshot() []byte
	Restore([]byte)
}

type RSM struct {
	rf      raftapi.Raft
	sm      StateMachine
	limit   int
	waiting sync.Map // ticket → the channel on which its Submit waits
}

func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM {
	rsm := &RSM{sm: sm, limit: maxraftstate}
	if image := persister.ReadSnapshot(); len(image) > 0 {
		sm.Restore(image)
	}
	feed := make(chan raftapi.ApplyMsg)
	rsm.rf = raft.Make(servers, me, persister, feed)
	go rsm.consume(feed)
	return rsm
}

func (rsm *RSM) Raft() raftapi.Raft { return rsm.rf }

func (rsm *RSM) Submit(req any) (rpc.Err, any) {
	op := Op{Ticket: rand.Int63(), Body: req}
	outcome := make(chan any, 1)
	rsm.waiting.Store(op.Ticket, outcome)
	defer rsm.waiting.Delete(op.Ticket)
	_, term, leads := rsm.rf.Start(op)
	for now := term; leads && now == term; now, leads = rsm.rf.GetState() {
		select {
		case result := <-outcome:
			return rpc.OK, result
		case <-time.After(100 * time.Millisecond):
		}
	}
	return rpc.ErrWrongLeader, nil
}

func (rsm *RSM) consume(feed chan raftapi.ApplyMsg) {
	for msg := range feed {
		if msg.SnapshotValid {
			rsm.sm.Restore(msg.Snapshot)
			continue
		}
		op := msg.Command.(Op)
		result := rsm.sm.DoOp(op.Body)
		if outcome, ok := rsm.waiting.LoadAndDelete(op.Ticket); ok {
			outcome.(chan any) <- result
		}
		if rsm.limit != -1 && rsm.rf.PersistBytes() >= rsm.limit {
			rsm.rf.Snapshot(msg.CommandIndex, rsm.sm.Snapshot())
		}
	}
}
