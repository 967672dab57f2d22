package shardctrler

import "6.824/labrpc"

// Clerk is a client of the controller.
type Clerk struct {
	servers []*labrpc.ClientEnd
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers}
}

// Query returns the configuration with a number; the latest one for -1, and for numbers that do not exist yet.
func (ck *Clerk) Query(num int) Config {
	// 4A: your code here.
	return Config{}
}

// Join adds groups, gid → names of the servers, and rebalances the shards with as few moves as possible.
func (ck *Clerk) Join(servers map[int][]string) {
	// 4A: your code here.
}

// Leave removes groups, and spreads their shards over the others.
func (ck *Clerk) Leave(gids []int) {
	// 4A: your code here.
}

// Move gives one shard to a group.
func (ck *Clerk) Move(shard int, gid int) {
	// 4A: your code here.
}
