package raft

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.inLoop(func() { rf.onRequestVote(args, reply) })
}

func (rf *Raft) onRequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.updateTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	if rf.votedFor != -1 && rf.votedFor != args.CandidateId {
		return
	}
	last := rf.lastEntry()
	if args.LastLogTerm < last.Term || args.LastLogTerm == last.Term && args.LastLogIndex < last.Index {
		return
	}
	rf.votedFor = args.CandidateId
	rf.persist()
	rf.resetElectionTimer()
	reply.VoteGranted = true
}

func (rf *Raft) startElection() {
	rf.state, rf.votes = Candidate, 1
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.persist()
	last := rf.lastEntry()
	args := &RequestVoteArgs{rf.currentTerm, rf.me, last.Index, last.Term}
	for peer := range rf.peers {
		if peer != rf.me {
			rf.send(peer, "Raft.RequestVote", args, &RequestVoteReply{})
		}
	}
}

func (rf *Raft) onVoteReply(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.updateTerm(reply.Term)
	if rf.state != Candidate || args.Term != rf.currentTerm || !reply.VoteGranted {
		return
	}
	rf.votes++
	if rf.votes*2 <= len(rf.peers) {
		return
	}
	rf.state = Leader
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastEntry().Index + 1
		rf.matchIndex[peer] = 0
	}
	rf.broadcast(true)
}
