package raft

import "sync"

type Persister struct {
	mu        sync.Mutex
	raftstate []byte
	snapshot  []byte
}

func MakePersister() *Persister { return &Persister{} }

func (ps *Persister) ReadRaftState() []byte { return ps.raftstate }
func (ps *Persister) ReadSnapshot() []byte  { return ps.snapshot }

// SaveRaftState is the hand-out's.
func (ps *Persister) SaveRaftState(state []byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.raftstate = append([]byte(nil), state...)
}

// SaveSnapshot is a student's own.
func (ps *Persister) SaveSnapshot(snapshot []byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.snapshot = append([]byte(nil), snapshot...)
}
