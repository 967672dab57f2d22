package shardgrp

import (
	"sync/atomic"

	"6.824/kvsrv1/rpc"
	"6.824/shardkv1/shardcfg"
	"6.824/shardkv1/shardgrp/shardrpc"
	"6.824/tester1"
)

// A Clerk asks each server once. If none answers, the group may have left, and the result is ErrWrongGroup.
type Clerk struct {
	*tester.Clnt
	servers []string
	guess   atomic.Int64
}

func MakeClerk(clnt *tester.Clnt, servers []string) *Clerk {
	return &Clerk{Clnt: clnt, servers: servers}
}

func (ck *Clerk) Leader() int { return int(ck.guess.Load()) }

// tour returns the leader's reply, and the number of servers that were asked before.
func tour[R any](ck *Clerk, method string, args any, errOf func(*R) *rpc.Err) (R, int) {
	first := ck.Leader()
	for misses := range ck.servers {
		at := (first + misses) % len(ck.servers)
		var reply R
		if ck.Call(ck.servers[at], "KVServer."+method, args, &reply) && *errOf(&reply) != rpc.ErrWrongLeader {
			ck.guess.Store(int64(at))
			return reply, misses
		}
	}
	var none R
	*errOf(&none) = rpc.ErrWrongGroup
	return none, len(ck.servers)
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply, _ := tour(ck, "Get", &rpc.GetArgs{Key: key}, func(r *rpc.GetReply) *rpc.Err { return &r.Err })
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err {
	args := &rpc.PutArgs{Key: key, Value: value, Version: version}
	reply, misses := tour(ck, "Put", args, func(r *rpc.PutReply) *rpc.Err { return &r.Err })
	if misses > 0 && reply.Err == rpc.ErrVersion {
		return rpc.ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) FreezeShard(s shardcfg.Tshid, num shardcfg.Tnum) ([]byte, rpc.Err) {
	args := &shardrpc.FreezeShardArgs{Shard: s, Num: num}
	reply, _ := tour(ck, "FreezeShard", args, func(r *shardrpc.FreezeShardReply) *rpc.Err { return &r.Err })
	return reply.State, reply.Err
}

func (ck *Clerk) InstallShard(s shardcfg.Tshid, state []byte, num shardcfg.Tnum) rpc.Err {
	args := &shardrpc.InstallShardArgs{Shard: s, State: state, Num: num}
	reply, _ := tour(ck, "InstallShard", args, func(r *shardrpc.InstallShardReply) *rpc.Err { return &r.Err })
	return reply.Err
}

func (ck *Clerk) DeleteShard(s shardcfg.Tshid, num shardcfg.Tnum) rpc.Err {
	args := &shardrpc.DeleteShardArgs{Shard: s, Num: num}
	reply, _ := tour(ck, "DeleteShard", args, func(r *shardrpc.DeleteShardReply) *rpc.Err { return &r.Err })
	return reply.Err
}
