// Package shardgrp keeps each shard on a shelf, and writes shards and snapshots in JSON. Only the goroutine that
// applies the log touches the shelves.
package shardgrp

import (
	"encoding/json"

	"6.824/kvraft1/rsm"
	"6.824/kvsrv1/rpc"
	"6.824/labgob"
	"6.824/labrpc"
	"6.824/shardkv1/shardcfg"
	"6.824/shardkv1/shardgrp/shardrpc"
	"6.824/tester1"
)

type cell struct {
	Text  string       `json:"t"`
	Stamp rpc.Tversion `json:"s"`
}

type shelf struct {
	Open  bool
	Epoch shardcfg.Tnum // of the last move that concerned this shard here
	Cells map[string]cell
}

type KVServer struct {
	rsm     *rsm.RSM
	shelves [shardcfg.NShards]shelf
}

func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []any {
	labgob.Register(rpc.PutArgs{})
	labgob.Register(rpc.GetArgs{})
	labgob.Register(shardrpc.FreezeShardArgs{})
	labgob.Register(shardrpc.InstallShardArgs{})
	labgob.Register(shardrpc.DeleteShardArgs{})
	labgob.Register(rsm.Op{})
	kv := &KVServer{}
	for s := range kv.shelves {
		kv.shelves[s] = shelf{Open: gid == shardcfg.Gid1, Cells: map[string]cell{}}
	}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []any{kv, kv.rsm.Raft()}
}

func NewServer(tc *tester.TesterClnt, ends []*labrpc.ClientEnd, grp tester.Tgid, srv int, persister *tester.Persister) []any {
	return StartServerShardGrp(ends, grp, srv, persister, tester.MaxRaftState)
}

func serve[R any](kv *KVServer, args any, reply *R, replyErr *rpc.Err) {
	err, result := kv.rsm.Submit(args)
	if *replyErr = err; err == rpc.OK {
		*reply = result.(R)
	}
}

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) { serve(kv, *args, reply, &reply.Err) }

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) { serve(kv, *args, reply, &reply.Err) }

func (kv *KVServer) FreezeShard(args *shardrpc.FreezeShardArgs, reply *shardrpc.FreezeShardReply) {
	serve(kv, *args, reply, &reply.Err)
}

func (kv *KVServer) InstallShard(args *shardrpc.InstallShardArgs, reply *shardrpc.InstallShardReply) {
	serve(kv, *args, reply, &reply.Err)
}

func (kv *KVServer) DeleteShard(args *shardrpc.DeleteShardArgs, reply *shardrpc.DeleteShardReply) {
	serve(kv, *args, reply, &reply.Err)
}

// DoOp answers a step of a move that is over with OK, and does nothing: so does the other group.
func (kv *KVServer) DoOp(req any) any {
	switch args := req.(type) {
	case rpc.GetArgs:
		return kv.shelves[shardcfg.Key2Shard(args.Key)].get(args)
	case rpc.PutArgs:
		return kv.shelves[shardcfg.Key2Shard(args.Key)].put(args)
	case shardrpc.FreezeShardArgs:
		s := &kv.shelves[args.Shard]
		if s.Epoch < args.Num {
			s.Open, s.Epoch = false, args.Num
		}
		return shardrpc.FreezeShardReply{State: pack(s.Cells), Num: s.Epoch, Err: rpc.OK}
	case shardrpc.InstallShardArgs:
		if s := &kv.shelves[args.Shard]; s.Epoch < args.Num {
			*s = shelf{Open: true, Epoch: args.Num}
			unpack(args.State, &s.Cells)
		}
		return shardrpc.InstallShardReply{Err: rpc.OK}
	case shardrpc.DeleteShardArgs:
		if s := &kv.shelves[args.Shard]; s.Epoch == args.Num {
			s.Cells = map[string]cell{}
		}
		return shardrpc.DeleteShardReply{Err: rpc.OK}
	}
	panic("unknown request")
}

func (s *shelf) get(args rpc.GetArgs) rpc.GetReply {
	c, ok := s.Cells[args.Key]
	switch {
	case !s.Open:
		return rpc.GetReply{Err: rpc.ErrWrongGroup}
	case !ok:
		return rpc.GetReply{Err: rpc.ErrNoKey}
	}
	return rpc.GetReply{Value: c.Text, Version: c.Stamp, Err: rpc.OK}
}

func (s *shelf) put(args rpc.PutArgs) rpc.PutReply {
	switch stamp := s.Cells[args.Key].Stamp; {
	case !s.Open:
		return rpc.PutReply{Err: rpc.ErrWrongGroup}
	case stamp == args.Version:
		s.Cells[args.Key] = cell{args.Value, stamp + 1}
		return rpc.PutReply{Err: rpc.OK}
	case stamp == 0:
		return rpc.PutReply{Err: rpc.ErrNoKey}
	}
	return rpc.PutReply{Err: rpc.ErrVersion}
}

func (kv *KVServer) Snapshot() []byte { return pack(kv.shelves) }

func (kv *KVServer) Restore(data []byte) {
	kv.shelves = [shardcfg.NShards]shelf{}
	unpack(data, &kv.shelves)
}

func pack(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return data
}

func unpack(data []byte, value any) {
	if err := json.Unmarshal(data, value); err != nil {
		panic(err)
	}
}
