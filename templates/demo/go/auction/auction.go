// Package auction is an auction on two servers. The primary takes the bids, and copies them to the backup in the
// background. A clerk is a client. It may talk to either server.
package auction

import (
	"sync"

	"course/lab"
)

// Bid is the argument and the reply of every RPC.
type Bid struct{ Amount int }

type Primary struct {
	mu      sync.Mutex
	backup  *lab.Peer
	highest int
}

func MakePrimary(env lab.Env) *Primary { return &Primary{backup: env.Peers["backup"][0]} }

func (p *Primary) PlaceBid(args *Bid, reply *Bid) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.highest = max(p.highest, args.Amount)
	go call(p.backup, "Backup.Copy", args.Amount)
}

func (p *Primary) GetHighest(args *Bid, reply *Bid) {
	p.mu.Lock()
	defer p.mu.Unlock()
	reply.Amount = p.highest
}

type Backup struct {
	primary *lab.Peer
	mu      sync.Mutex
	copy    int
}

func MakeBackup(env lab.Env) *Backup { return &Backup{primary: env.Peers["primary"][0]} }

func (b *Backup) Copy(args *Bid, reply *Bid) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.copy = max(b.copy, args.Amount)
}

func (b *Backup) localCopy() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.copy
}

func (b *Backup) PlaceBid(args *Bid, reply *Bid) {
	call(b.primary, "Primary.PlaceBid", args.Amount)
}

func (b *Backup) GetHighest(args *Bid, reply *Bid) {
	reply.Amount = call(b.primary, "Primary.GetHighest", 0)
}

type Clerk struct {
	server *lab.Peer
	name   string
}

func MakeClerk(env lab.Env) *Clerk {
	if env.Me%2 == 0 {
		return &Clerk{env.Peers["primary"][0], "Primary"}
	}
	return &Clerk{env.Peers["backup"][0], "Backup"}
}

func (ck *Clerk) Bid(amount int)  { call(ck.server, ck.name+".PlaceBid", amount) }
func (ck *Clerk) HighestBid() int { return call(ck.server, ck.name+".GetHighest", 0) }

// call repeats a request until it is answered. A bid that arrives twice does no harm.
func call(peer *lab.Peer, method string, amount int) int {
	for {
		var reply Bid
		if peer.Call(method, &Bid{amount}, &reply) {
			return reply.Amount
		}
	}
}
