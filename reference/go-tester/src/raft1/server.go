package raft

import (
	"sync"

	"6.824/labrpc"
	"6.824/raftapi"
	"6.824/tester1"
)

// TestServer is the service that the tests put on top of Raft. It remembers what Raft applies.
type TestServer struct {
	raft    raftapi.Raft
	mu      sync.Mutex
	applied []raftapi.ApplyMsg
}

type ServerStatus struct {
	Term     int
	IsLeader bool
	Applied  []raftapi.ApplyMsg
}

// StartTestServer returns the services of a process.
func StartTestServer(peers []*labrpc.ClientEnd, me int, persister *tester.Persister) []any {
	applyCh := make(chan raftapi.ApplyMsg)
	s := &TestServer{raft: Make(peers, me, persister, applyCh)}
	go func() {
		for message := range applyCh {
			s.mu.Lock()
			s.applied = append(s.applied, message)
			s.mu.Unlock()
		}
	}()
	return []any{s.raft, s}
}

func (s *TestServer) Status(_ bool, status *ServerStatus) {
	status.Term, status.IsLeader = s.raft.GetState()
	s.mu.Lock()
	defer s.mu.Unlock()
	status.Applied = s.applied
}

// Propose replies with the command's index, or with 0 if this server is not the leader.
func (s *TestServer) Propose(command string, index *int) {
	if at, _, isLeader := s.raft.Start(command); isLeader {
		*index = at
	}
}
