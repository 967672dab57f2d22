// Package kvraft writes its snapshots in JSON.
package kvraft

import (
	"encoding/json"
	"sync"

	"6.824/kvraft1/rsm"
	"6.824/kvsrv1/rpc"
	"6.824/labgob"
	"6.824/labrpc"
	"6.824/tester1"
)

type cell struct {
	Text  string       `json:"t"`
	Stamp rpc.Tversion `json:"s"`
}

type KVServer struct {
	rsm   *rsm.RSM
	mu    sync.Mutex
	cells map[string]cell
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []any {
	labgob.Register(rsm.Op{})
	labgob.Register(rpc.PutArgs{})
	labgob.Register(rpc.GetArgs{})
	kv := &KVServer{cells: map[string]cell{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []any{kv, kv.rsm.Raft()}
}

func NewServer(tc *tester.TesterClnt, ends []*labrpc.ClientEnd, grp tester.Tgid, srv int, persister *tester.Persister) []any {
	return StartKVServer(ends, grp, srv, persister, tester.MaxRaftState)
}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	err, result := kv.rsm.Submit(*args)
	if reply.Err = err; err == rpc.OK {
		*reply = result.(rpc.GetReply)
	}
}

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	err, result := kv.rsm.Submit(*args)
	if reply.Err = err; err == rpc.OK {
		*reply = result.(rpc.PutReply)
	}
}

func (kv *KVServer) DoOp(req any) any {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if get, ok := req.(rpc.GetArgs); ok {
		c, ok := kv.cells[get.Key]
		if !ok {
			return rpc.GetReply{Err: rpc.ErrNoKey}
		}
		return rpc.GetReply{Value: c.Text, Version: c.Stamp, Err: rpc.OK}
	}
	put := req.(rpc.PutArgs)
	switch kv.cells[put.Key].Stamp {
	case put.Version:
		kv.cells[put.Key] = cell{put.Value, put.Version + 1}
		return rpc.PutReply{Err: rpc.OK}
	case 0:
		return rpc.PutReply{Err: rpc.ErrNoKey}
	}
	return rpc.PutReply{Err: rpc.ErrVersion}
}

func (kv *KVServer) Snapshot() []byte {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	data, err := json.Marshal(kv.cells)
	if err != nil {
		panic(err)
	}
	return data
}

func (kv *KVServer) Restore(data []byte) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.cells = map[string]cell{}
	if err := json.Unmarshal(data, &kv.cells); err != nil {
		panic(err)
	}
}
