package kvraft

import (
	"sync/atomic"
	"time"

	"6.824/kvsrv1/rpc"
	"6.824/kvtest1"
	"6.824/tester1"
)

type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	guess   atomic.Int64
}

func MakeClerk(clnt *tester.Clnt, servers []string) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, servers: servers}
}

func (ck *Clerk) Leader() int { return int(ck.guess.Load()) }

// roam asks one server after the other until one answers, and returns the number of those that did not.
func (ck *Clerk) roam(ask func(server string) bool) (misses int) {
	for first := ck.Leader(); ; misses++ {
		at := (first + misses) % len(ck.servers)
		if ask(ck.servers[at]) {
			ck.guess.Store(int64(at))
			return misses
		}
		if (misses+1)%len(ck.servers) == 0 {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	var reply rpc.GetReply
	ck.roam(func(server string) bool {
		reply = rpc.GetReply{}
		return ck.clnt.Call(server, "KVServer.Get", &rpc.GetArgs{Key: key}, &reply) && reply.Err != rpc.ErrWrongLeader
	})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	var reply rpc.PutReply
	misses := ck.roam(func(server string) bool {
		reply = rpc.PutReply{}
		return ck.clnt.Call(server, "KVServer.Put", &args, &reply) && reply.Err != rpc.ErrWrongLeader
	})
	if misses > 0 && reply.Err == rpc.ErrVersion {
		return rpc.ErrMaybe
	}
	return reply.Err
}
