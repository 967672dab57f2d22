package raft

import "time"

type BallotArgs struct {
	Term     int
	From     int
	Last     int
	LastTerm int
}

type BallotReply struct {
	Term int
	Yes  bool
}

func (rf *Raft) Ballot(args *BallotArgs, reply *BallotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.sawTerm(args.Term)
	reply.Term = rf.term
	mine := rf.book.termAt(rf.book.last())
	fresh := args.LastTerm > mine || args.LastTerm == mine && args.Last >= rf.book.last()
	free := rf.myVote == -1 || rf.myVote == args.From
	if args.Term == rf.term && free && fresh {
		rf.myVote = args.From
		rf.save()
		rf.lastHeard = time.Now()
		reply.Yes = true
	}
}

func (rf *Raft) campaign() {
	rf.role = "candidate"
	rf.term++
	rf.myVote = rf.me
	rf.save()
	args := BallotArgs{Term: rf.term, From: rf.me, Last: rf.book.last(), LastTerm: rf.book.termAt(rf.book.last())}
	ayes := 1
	for p := range rf.peers {
		if p == rf.me {
			continue
		}
		go func() {
			reply := BallotReply{}
			if !rf.peers[p].Call("Raft.Ballot", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			rf.sawTerm(reply.Term)
			if !reply.Yes || rf.role != "candidate" || rf.term != args.Term {
				return
			}
			ayes++
			if ayes > len(rf.peers)/2 {
				rf.takeOver()
			}
		}()
	}
}

func (rf *Raft) takeOver() {
	rf.role = "leader"
	rf.others = map[int]*progress{}
	for p := range rf.peers {
		if p != rf.me {
			rf.others[p] = &progress{next: rf.book.last() + 1}
		}
	}
	go rf.lead(rf.term)
}
