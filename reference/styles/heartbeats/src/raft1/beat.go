package raft

import "time"

type BeatArgs struct {
	Term      int
	From      int
	After     int // index of the entry before News
	AfterTerm int
	News      []Page
	Committed int
}

type BeatReply struct {
	Term int
	Fits bool
	Try  int // after a misfit: the index from which to send next
}

// progress is what a leader knows about one follower.
type progress struct {
	next, has int
}

func (rf *Raft) Beat(args *BeatArgs, reply *BeatReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.obeys(args.Term, reply) {
		return
	}
	if args.After > rf.book.last() {
		reply.Try = rf.book.last() + 1
		return
	}
	if args.After >= rf.book.Base && !rf.book.holds(args.After, args.AfterTerm) {
		reply.Try = rf.book.startOfTerm(args.After)
		return
	}
	reply.Fits = true
	for k, page := range args.News {
		i := args.After + 1 + k
		if i > rf.book.Base && !rf.book.holds(i, page.Term) {
			rf.book.cut(i)
			rf.book.add(args.News[k:]...)
			rf.save()
			break
		}
	}
	rf.committed = max(rf.committed, min(args.Committed, args.After+len(args.News)))
}

// obeys tells whether a call is from the current leader.
func (rf *Raft) obeys(term int, reply *BeatReply) bool {
	rf.sawTerm(term)
	reply.Term = rf.term
	if term < rf.term {
		return false
	}
	rf.role = "follower"
	rf.lastHeard = time.Now()
	return true
}

// lead runs for as long as this server leads the given term.
func (rf *Raft) lead(term int) {
	for {
		rf.mu.Lock()
		if rf.role != "leader" || rf.term != term {
			rf.mu.Unlock()
			return
		}
		for p, f := range rf.others {
			if f.next <= rf.book.Base {
				args := ImageArgs{Term: term, From: rf.me, Upto: rf.book.Base, UptoTerm: rf.book.BaseTerm, Image: rf.image}
				go rf.beat(p, "Raft.TakeImage", &args, term, args.Upto)
				continue
			}
			args := BeatArgs{
				Term:      term,
				From:      rf.me,
				After:     f.next - 1,
				AfterTerm: rf.book.termAt(f.next - 1),
				News:      rf.book.from(f.next),
				Committed: rf.committed,
			}
			go rf.beat(p, "Raft.Beat", &args, term, args.After+len(args.News))
		}
		rf.mu.Unlock()
		time.Sleep(100 * time.Millisecond)
	}
}

// beat makes a call after which the follower has the log up to an index, if it fits.
func (rf *Raft) beat(p int, method string, args any, term, upto int) {
	reply := BeatReply{}
	if !rf.peers[p].Call(method, args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.sawTerm(reply.Term)
	if rf.role != "leader" || rf.term != term {
		return
	}
	f := rf.others[p]
	if !reply.Fits {
		f.next = max(f.has+1, min(f.next, reply.Try))
		return
	}
	f.has = max(f.has, upto)
	f.next = f.has + 1
	rf.tally()
}

// tally commits what a majority has.
func (rf *Raft) tally() {
	for n := rf.book.last(); n > rf.committed && rf.book.termAt(n) == rf.term; n-- {
		copies := 1
		for _, f := range rf.others {
			if f.has >= n {
				copies++
			}
		}
		if copies > len(rf.peers)/2 {
			rf.committed = n
			return
		}
	}
}
