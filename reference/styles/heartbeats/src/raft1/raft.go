// Package raft sends entries only with its heartbeats, polls for what to apply, and has names of its own.
package raft

import (
	"bytes"
	"math/rand"
	"sync"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/raftapi"
	"6.824/tester1"
)

type Raft struct {
	mu    sync.Mutex
	peers []*labrpc.ClientEnd
	disk  *tester.Persister
	me    int

	term   int
	myVote int
	book   book
	image  []byte // the snapshot

	role      string // "follower", "candidate" or "leader"
	lastHeard time.Time
	committed int
	delivered int
	others    map[int]*progress
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, disk: persister, me: me, role: "follower", myVote: -1}
	rf.load()
	go rf.ticker()
	go rf.deliver(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.term, rf.role == "leader"
}

func (rf *Raft) PersistBytes() int {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.disk.RaftStateSize()
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != "leader" {
		return -1, rf.term, false
	}
	rf.book.add(Page{rf.term, command})
	rf.save()
	return rf.book.last(), rf.term, true
}

func (rf *Raft) ticker() {
	for {
		patience := time.Duration(300+rand.Intn(300)) * time.Millisecond
		time.Sleep(patience)
		rf.mu.Lock()
		if rf.role != "leader" && time.Since(rf.lastHeard) >= patience {
			rf.campaign()
		}
		rf.mu.Unlock()
	}
}

// deliver hands the service what has been committed.
func (rf *Raft) deliver(out chan raftapi.ApplyMsg) {
	for {
		time.Sleep(10 * time.Millisecond)
		rf.mu.Lock()
		var batch []raftapi.ApplyMsg
		if rf.delivered < rf.book.Base {
			batch = append(batch, rf.imageMsg())
			rf.delivered = rf.book.Base
		}
		for rf.delivered < rf.committed {
			rf.delivered++
			cmd := rf.book.at(rf.delivered).Cmd
			batch = append(batch, raftapi.ApplyMsg{CommandValid: true, Command: cmd, CommandIndex: rf.delivered})
		}
		rf.mu.Unlock()
		for _, m := range batch {
			out <- m
		}
	}
}

// sawTerm steps down if somebody is ahead. The caller holds the lock, as for all methods that do not take it.
func (rf *Raft) sawTerm(term int) {
	if term > rf.term {
		rf.term = term
		rf.role = "follower"
		rf.myVote = -1
		rf.save()
	}
}

func (rf *Raft) save() {
	w := new(bytes.Buffer)
	e := labgob.NewEncoder(w)
	e.Encode(rf.term)
	e.Encode(rf.myVote)
	e.Encode(rf.book)
	rf.disk.Save(w.Bytes(), rf.image)
}

func (rf *Raft) load() {
	data := rf.disk.ReadRaftState()
	if len(data) == 0 {
		return
	}
	var term, myVote int
	d := labgob.NewDecoder(bytes.NewBuffer(data))
	if d.Decode(&term) != nil || d.Decode(&myVote) != nil || d.Decode(&rf.book) != nil {
		panic("cannot decode the saved state")
	}
	rf.term, rf.myVote = term, myVote
	rf.image = rf.disk.ReadSnapshot()
	rf.committed, rf.delivered = rf.book.Base, rf.book.Base
}
