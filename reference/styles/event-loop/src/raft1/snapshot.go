package raft

import "6.824/raftapi"

type InstallSnapshotArgs struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotReply struct {
	Term int
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.inLoop(func() {
		if at := index - rf.log[0].Index; at > 0 {
			rf.compact(index, rf.log[at].Term, snapshot, rf.log[at+1:])
		}
	})
}

func (rf *Raft) compact(index, term int, snapshot []byte, rest []LogEntry) {
	rf.log = append([]LogEntry{{Index: index, Term: term}}, rest...)
	rf.snapshot = snapshot
	rf.persist()
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.inLoop(func() { rf.onInstallSnapshot(args, reply) })
}

func (rf *Raft) onInstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.updateTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.state = Follower
	rf.resetElectionTimer()

	index, term := args.LastIncludedIndex, args.LastIncludedTerm
	if index <= rf.commitIndex {
		return
	}
	var rest []LogEntry
	if at := index - rf.log[0].Index; at < len(rf.log) && rf.log[at].Term == term {
		rest = rf.log[at+1:]
	}
	rf.compact(index, term, args.Data, rest)
	rf.commitIndex = index
	msg := raftapi.ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: index, SnapshotTerm: term}
	rf.applyQueue = append(rf.applyQueue, msg)
}

func (rf *Raft) onSnapshotReply(peer int, args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.updateTerm(reply.Term)
	if rf.state == Leader && args.Term == rf.currentTerm {
		rf.onMatch(peer, args.LastIncludedIndex)
	}
}
