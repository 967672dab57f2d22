package kvsrv

import (
	"time"

	"6.824/kvsrv1/rpc"
	"6.824/kvtest1"
	"6.824/tester1"
)

type Clerk struct {
	clnt   *tester.Clnt
	server string
}

func MakeClerk(clnt *tester.Clnt, server string) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, server: server}
}

// insist calls until it has a reply, and returns the number of calls that had none.
func (ck *Clerk) insist(method string, args, reply any) (misses int) {
	for !ck.clnt.Call(ck.server, method, args, reply) {
		misses++
		time.Sleep(100 * time.Millisecond)
	}
	return misses
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	var reply rpc.GetReply
	ck.insist("KVServer.Get", &rpc.GetArgs{Key: key}, &reply)
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	var reply rpc.PutReply
	misses := ck.insist("KVServer.Put", &rpc.PutArgs{Key: key, Value: value, Version: version}, &reply)
	if misses > 0 && reply.Err == rpc.ErrVersion {
		return rpc.ErrMaybe
	}
	return reply.Err
}
