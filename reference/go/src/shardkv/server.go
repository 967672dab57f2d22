// Package shardkv is a key/value service whose shards move between groups of servers while it runs (Lab 4B).
package shardkv

import (
	"sync"
	"sync/atomic"

	"6.824/kvraft"
	"6.824/labrpc"
	"6.824/raft"
	"6.824/rsm"
	"6.824/shardctrler"
)

// ShardKV is one server of a group.
type ShardKV struct {
	rf      *raft.Raft
	replica *rsm.Replica
	machine *groupMachine // to be read in replica.Look
	ctrler  *shardctrler.Clerk
	makeEnd func(string) *labrpc.ClientEnd
	dead    atomic.Bool

	mu       sync.Mutex
	underway map[ShardMove]bool // shards that are being handed over at the moment
}

// StartServer is given the servers of this group, those of the controller, and makeEnd to connect with a server that
// a configuration names.
func StartServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int, gid int,
	ctrlers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *ShardKV {
	machine := newMachine(gid)
	replica := rsm.MakeReplica(servers, me, persister, maxraftstate, machine)
	kv := &ShardKV{
		rf:       replica.Raft(),
		replica:  replica,
		machine:  machine,
		ctrler:   shardctrler.MakeClerk(ctrlers),
		makeEnd:  makeEnd,
		underway: map[ShardMove]bool{},
	}
	// Two loops: a controller that does not answer must not keep shards from leaving.
	go kv.followConfigs()
	go kv.handOverShards()
	return kv
}

func (kv *ShardKV) Get(args *kvraft.GetArgs, reply *rsm.Reply) { *reply = kv.replica.Submit(*args) }

func (kv *ShardKV) PutAppend(args *kvraft.PutAppendArgs, reply *rsm.Reply) {
	*reply = kv.replica.Submit(*args)
}

// InstallShard is called by the shard's previous owner. What comes too early would only fill the log.
func (kv *ShardKV) InstallShard(args *InstallShardArgs, reply *rsm.Reply) {
	if kv.isLeader() && args.ConfigNum > kv.configNum() {
		reply.Err = ErrNotReady
		return
	}
	*reply = kv.replica.Submit(*args)
}

func (kv *ShardKV) Kill() {
	kv.dead.Store(true)
	kv.rf.Kill()
}

func (kv *ShardKV) killed() bool { return kv.dead.Load() }

func (kv *ShardKV) isLeader() bool {
	_, isLeader := kv.rf.GetState()
	return isLeader
}

func (kv *ShardKV) configNum() (num int) {
	kv.replica.Look(func() { num = kv.machine.Config.Num })
	return num
}
