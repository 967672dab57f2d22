// Package kvsrv keeps values and versions in two maps, behind a read-write lock.
package kvsrv

import (
	"sync"

	"6.824/kvsrv1/rpc"
	"6.824/labrpc"
	"6.824/tester1"
)

type KVServer struct {
	rw     sync.RWMutex
	texts  map[string]string
	stamps map[string]rpc.Tversion
}

func MakeKVServer() *KVServer {
	return &KVServer{texts: map[string]string{}, stamps: map[string]rpc.Tversion{}}
}

func StartKVServer(tc *tester.TesterClnt, ends []*labrpc.ClientEnd, gid tester.Tgid, srv int, persister *tester.Persister) []any {
	return []any{MakeKVServer()}
}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	kv.rw.RLock()
	defer kv.rw.RUnlock()
	reply.Value, reply.Version, reply.Err = kv.texts[args.Key], kv.stamps[args.Key], rpc.OK
	if reply.Version == 0 {
		reply.Err = rpc.ErrNoKey
	}
}

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	kv.rw.Lock()
	defer kv.rw.Unlock()
	switch kv.stamps[args.Key] {
	case args.Version:
		kv.texts[args.Key] = args.Value
		kv.stamps[args.Key]++
		reply.Err = rpc.OK
	case 0:
		reply.Err = rpc.ErrNoKey
	default:
		reply.Err = rpc.ErrVersion
	}
}
