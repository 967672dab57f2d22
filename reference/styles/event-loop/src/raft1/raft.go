// Package raft has no lock: one goroutine owns the state, and everything reaches it through channels.
package raft

import (
	"bytes"
	"math/rand"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raftapi"
	"6.824/tester1"
)

type State int

const (
	Follower State = iota
	Candidate
	Leader
)

const heartbeatInterval = 120 * time.Millisecond

type LogEntry struct {
	Index   int
	Term    int
	Command any
}

type Raft struct {
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int

	requests  chan request
	responses chan response

	currentTerm int
	votedFor    int
	log         []LogEntry // log[0] stands for the snapshot
	snapshot    []byte

	state         State
	electionTimer *time.Timer
	votes         int
	commitIndex   int
	applyQueue    []raftapi.ApplyMsg
	nextIndex     []int
	matchIndex    []int
	inFlight      []bool
}

// A request is work that a caller waits for.
type request struct {
	handle func()
	done   chan struct{}
}

// A response is the reply to one of this server's RPCs.
type response struct {
	peer        int
	args, reply any
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{
		peers:         peers,
		persister:     persister,
		me:            me,
		requests:      make(chan request),
		responses:     make(chan response, 64),
		votedFor:      -1,
		log:           []LogEntry{{}},
		electionTimer: time.NewTimer(electionTimeout()),
		nextIndex:     make([]int, len(peers)),
		matchIndex:    make([]int, len(peers)),
		inFlight:      make([]bool, len(peers)),
	}
	rf.readPersist(persister.ReadRaftState())
	go rf.run(applyCh)
	return rf
}

func (rf *Raft) run(applyCh chan raftapi.ApplyMsg) {
	heartbeat := time.NewTicker(heartbeatInterval)
	for {
		var out chan raftapi.ApplyMsg
		var next raftapi.ApplyMsg
		if len(rf.applyQueue) > 0 {
			out, next = applyCh, rf.applyQueue[0]
		}
		select {
		case out <- next:
			rf.applyQueue = rf.applyQueue[1:]
		case req := <-rf.requests:
			req.handle()
			close(req.done)
		case res := <-rf.responses:
			rf.onResponse(res)
		case <-rf.electionTimer.C:
			rf.resetElectionTimer()
			if rf.state != Leader {
				rf.startElection()
			}
		case <-heartbeat.C:
			if rf.state == Leader {
				rf.broadcast(true)
			}
		}
	}
}

func (rf *Raft) inLoop(handle func()) {
	done := make(chan struct{})
	rf.requests <- request{handle, done}
	<-done
}

func (rf *Raft) send(peer int, method string, args, reply any) {
	go func() {
		if rf.peers[peer].Call(method, args, reply) {
			rf.responses <- response{peer, args, reply}
		}
	}()
}

func (rf *Raft) onResponse(res response) {
	switch args := res.args.(type) {
	case *RequestVoteArgs:
		rf.onVoteReply(args, res.reply.(*RequestVoteReply))
	case *AppendEntriesArgs:
		rf.onAppendReply(res.peer, args, res.reply.(*AppendEntriesReply))
	case *InstallSnapshotArgs:
		rf.onSnapshotReply(res.peer, args, res.reply.(*InstallSnapshotReply))
	}
}

func (rf *Raft) GetState() (term int, isLeader bool) {
	rf.inLoop(func() { term, isLeader = rf.currentTerm, rf.state == Leader })
	return
}

func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }

func (rf *Raft) Start(command any) (index, term int, isLeader bool) {
	rf.inLoop(func() {
		index, term, isLeader = rf.lastEntry().Index+1, rf.currentTerm, rf.state == Leader
		if isLeader {
			rf.log = append(rf.log, LogEntry{index, term, command})
			rf.persist()
			rf.broadcast(false)
		}
	})
	return
}

func (rf *Raft) lastEntry() LogEntry { return rf.log[len(rf.log)-1] }

func (rf *Raft) updateTerm(term int) {
	if term > rf.currentTerm {
		rf.currentTerm, rf.votedFor, rf.state = term, -1, Follower
		rf.persist()
	}
}

func electionTimeout() time.Duration { return time.Duration(400+rand.Int63n(400)) * time.Millisecond }

func (rf *Raft) resetElectionTimer() {
	rf.electionTimer.Stop()
	rf.electionTimer = time.NewTimer(electionTimeout())
}

func (rf *Raft) persist() {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.log)
	rf.persister.Save(w.Bytes(), rf.snapshot)
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	var currentTerm, votedFor int
	var log []LogEntry
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	if d.Decode(&currentTerm) != nil || d.Decode(&votedFor) != nil || d.Decode(&log) != nil {
		panic("cannot decode the saved state")
	}
	rf.currentTerm, rf.votedFor, rf.log = currentTerm, votedFor, log
	rf.snapshot = rf.persister.ReadSnapshot()
	rf.commitIndex = log[0].Index
}
