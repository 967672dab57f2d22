package raft

import "6.824/raftapi"

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []LogEntry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term          int
	Success       bool
	ConflictIndex int
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.inLoop(func() { rf.onAppendEntries(args, reply) })
}

func (rf *Raft) onAppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.updateTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.state = Follower
	rf.resetElectionTimer()

	first := rf.log[0].Index
	prev := args.PrevLogIndex - first
	if prev >= len(rf.log) {
		reply.ConflictIndex = first + len(rf.log)
		return
	}
	if prev >= 0 && rf.log[prev].Term != args.PrevLogTerm {
		for prev > 1 && rf.log[prev-1].Term == rf.log[prev].Term {
			prev--
		}
		reply.ConflictIndex = first + prev
		return
	}
	for i, entry := range args.Entries {
		at := entry.Index - first
		if at >= len(rf.log) || at > 0 && rf.log[at].Term != entry.Term {
			rf.log = append(rf.log[:at], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	rf.commitTo(min(args.LeaderCommit, args.PrevLogIndex+len(args.Entries)))
	reply.Success = true
}

// broadcast lets new entries wait for the reply to the RPC before. A heartbeat does not wait.
func (rf *Raft) broadcast(isHeartbeat bool) {
	for peer := range rf.peers {
		if peer != rf.me && (isHeartbeat || !rf.inFlight[peer]) {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	rf.inFlight[peer] = true
	first := rf.log[0]
	prev := rf.nextIndex[peer] - 1 - first.Index
	if prev < 0 {
		args := &InstallSnapshotArgs{rf.currentTerm, rf.me, first.Index, first.Term, rf.snapshot}
		rf.send(peer, "Raft.InstallSnapshot", args, &InstallSnapshotReply{})
		return
	}
	entries := append([]LogEntry(nil), rf.log[prev+1:]...)
	args := &AppendEntriesArgs{rf.currentTerm, rf.me, rf.log[prev].Index, rf.log[prev].Term, entries, rf.commitIndex}
	rf.send(peer, "Raft.AppendEntries", args, &AppendEntriesReply{})
}

func (rf *Raft) onAppendReply(peer int, args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.updateTerm(reply.Term)
	if rf.state != Leader || args.Term != rf.currentTerm {
		return
	}
	if reply.Success {
		rf.onMatch(peer, args.PrevLogIndex+len(args.Entries))
	} else if args.PrevLogIndex == rf.nextIndex[peer]-1 {
		rf.nextIndex[peer] = max(reply.ConflictIndex, rf.matchIndex[peer]+1)
		rf.replicate(peer)
	}
}

func (rf *Raft) onMatch(peer, index int) {
	if index < rf.nextIndex[peer]-1 {
		return
	}
	rf.matchIndex[peer] = index
	rf.nextIndex[peer] = index + 1
	rf.inFlight[peer] = false
	rf.matchIndex[rf.me] = rf.lastEntry().Index
	n := median(rf.matchIndex)
	if n > rf.commitIndex && rf.log[n-rf.log[0].Index].Term == rf.currentTerm {
		rf.commitTo(n)
	}
	if index < rf.lastEntry().Index {
		rf.replicate(peer)
	}
}

// median returns the highest value that a majority has reached.
func median(values []int) int {
	sorted := append([]int(nil), values...)
	for i := 1; i < len(sorted); i++ {
		for j := i; j > 0 && sorted[j] > sorted[j-1]; j-- {
			sorted[j], sorted[j-1] = sorted[j-1], sorted[j]
		}
	}
	return sorted[len(sorted)/2]
}

func (rf *Raft) commitTo(index int) {
	for rf.commitIndex < index {
		rf.commitIndex++
		entry := rf.log[rf.commitIndex-rf.log[0].Index]
		msg := raftapi.ApplyMsg{CommandValid: true, Command: entry.Command, CommandIndex: entry.Index}
		rf.applyQueue = append(rf.applyQueue, msg)
	}
}
