package raft

import "6.824/raftapi"

type ImageArgs struct {
	Term     int
	From     int
	Upto     int
	UptoTerm int
	Image    []byte
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.book.Base {
		return
	}
	rf.book.rebase(index, rf.book.termAt(index))
	rf.image = snapshot
	rf.save()
}

func (rf *Raft) TakeImage(args *ImageArgs, reply *BeatReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.obeys(args.Term, reply) {
		return
	}
	reply.Fits = true
	if args.Upto <= rf.committed {
		return
	}
	rf.book.rebase(args.Upto, args.UptoTerm)
	rf.image = args.Image
	rf.committed = args.Upto
	rf.save()
}

func (rf *Raft) imageMsg() raftapi.ApplyMsg {
	return raftapi.ApplyMsg{
		SnapshotValid: true,
		Snapshot:      rf.image,
		SnapshotIndex: rf.book.Base,
		SnapshotTerm:  rf.book.BaseTerm,
	}
}
