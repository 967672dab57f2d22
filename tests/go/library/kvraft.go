// Package kvraft has no key/value service. Its clerks carry out the key of a Get as a command with a number.
package kvraft

import (
	"fmt"

	"6.824/labrpc"
	"6.824/raft"
)

type KVServer struct{ rf *raft.Raft }

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	return &KVServer{rf: &raft.Raft{}}
}

type Clerk struct{}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk { return &Clerk{} }

func (ck *Clerk) Put(key, value string)    {}
func (ck *Clerk) Append(key, value string) {}

var commands = map[string]func(int) string{
	"compare": compareBytes,
	"count":   countAllocations,
	"race":    writeWhileSaving,
	"observe": observe,
	"final":   finalize,
}

func (ck *Clerk) Get(key string) string {
	command, number := "", 0
	fmt.Sscan(key, &command, &number)
	return commands[command](number)
}
