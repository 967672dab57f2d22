// Package shardctrler stores a goal beside the present configuration. Every controller works towards the stored goal,
// whoever has set it.
package shardctrler

import (
	"time"

	"6.824/kvsrv1"
	"6.824/kvsrv1/rpc"
	"6.824/kvtest1"
	"6.824/shardkv1/shardcfg"
	"6.824/shardkv1/shardgrp"
	"6.824/tester1"
)

type ShardCtrler struct {
	clnt *tester.Clnt
	kvtest.IKVClerk
}

func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{clnt, kvsrv.MakeClerk(clnt, tester.ServerName(tester.GRP0, 0))}
}

func (sck *ShardCtrler) InitController() { sck.pursue() }

func (sck *ShardCtrler) InitConfig(cfg *shardcfg.ShardConfig) { sck.Put("now", cfg.String(), 0) }

func (sck *ShardCtrler) Query() *shardcfg.ShardConfig {
	now, _ := sck.read("now")
	return now
}

func (sck *ShardCtrler) ChangeConfigTo(wish *shardcfg.ShardConfig) {
	goal, version := sck.read("goal")
	if goal.Num < wish.Num && sck.Query().Num == wish.Num-1 {
		sck.Put("goal", wish.String(), version)
	}
	sck.pursue()
}

func (sck *ShardCtrler) read(key string) (*shardcfg.ShardConfig, rpc.Tversion) {
	text, version, err := sck.Get(key)
	if err != rpc.OK {
		return shardcfg.MakeShardConfig(), 0
	}
	return shardcfg.FromString(text), version
}

// pursue returns when the stored goal has been reached.
func (sck *ShardCtrler) pursue() {
	goal, _ := sck.read("goal")
	for s := shardcfg.Tshid(0); ; {
		now, version := sck.read("now")
		if now.Num >= goal.Num {
			return
		}
		for s < shardcfg.NShards && sck.move(s, now, goal) {
			s++
		}
		if s == shardcfg.NShards {
			sck.Put("now", goal.String(), version)
		} else {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

func (sck *ShardCtrler) move(s shardcfg.Tshid, now, goal *shardcfg.ShardConfig) bool {
	if now.Shards[s] == goal.Shards[s] {
		return true
	}
	from := shardgrp.MakeClerk(sck.clnt, now.Groups[now.Shards[s]])
	to := shardgrp.MakeClerk(sck.clnt, goal.Groups[goal.Shards[s]])
	state, err := from.FreezeShard(s, goal.Num)
	return err == rpc.OK && to.InstallShard(s, state, goal.Num) == rpc.OK && from.DeleteShard(s, goal.Num) == rpc.OK
}
