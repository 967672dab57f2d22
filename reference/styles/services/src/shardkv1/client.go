// Package shardkv asks for the configuration again whenever a group does not serve a key.
package shardkv

import (
	"sync"
	"time"

	"6.824/kvsrv1/rpc"
	"6.824/kvtest1"
	"6.824/shardkv1/shardcfg"
	"6.824/shardkv1/shardctrler"
	"6.824/shardkv1/shardgrp"
	"6.824/tester1"
)

type Clerk struct {
	clnt  *tester.Clnt
	sck   *shardctrler.ShardCtrler
	mu    sync.Mutex
	atlas *shardcfg.ShardConfig
	desks map[tester.Tgid]*shardgrp.Clerk
}

func MakeClerk(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, sck: sck, atlas: shardcfg.MakeShardConfig(), desks: map[tester.Tgid]*shardgrp.Clerk{}}
}

func (ck *Clerk) GetClerk(gid tester.Tgid) (*shardgrp.Clerk, bool) {
	ck.mu.Lock()
	defer ck.mu.Unlock()
	desk, ok := ck.desks[gid]
	return desk, ok
}

// deskFor returns the clerk of the group that served the key in the last known configuration, if there is one.
func (ck *Clerk) deskFor(key string) *shardgrp.Clerk {
	ck.mu.Lock()
	defer ck.mu.Unlock()
	gid := ck.atlas.Shards[shardcfg.Key2Shard(key)]
	servers := ck.atlas.Groups[gid]
	if len(servers) == 0 {
		return nil
	}
	if ck.desks[gid] == nil {
		ck.desks[gid] = shardgrp.MakeClerk(ck.clnt, servers)
	}
	return ck.desks[gid]
}

// route tries until a group serves the key, and returns the number of groups that did not.
func (ck *Clerk) route(key string, ask func(*shardgrp.Clerk) rpc.Err) (misses int) {
	for {
		if desk := ck.deskFor(key); desk != nil {
			if ask(desk) != rpc.ErrWrongGroup {
				return misses
			}
			misses++
		}
		atlas := ck.sck.Query()
		ck.mu.Lock()
		isNews := atlas.Num > ck.atlas.Num
		if isNews {
			ck.atlas = atlas
		}
		ck.mu.Unlock()
		if !isNews {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

func (ck *Clerk) Get(key string) (value string, version rpc.Tversion, err rpc.Err) {
	ck.route(key, func(desk *shardgrp.Clerk) rpc.Err {
		value, version, err = desk.Get(key)
		return err
	})
	return
}

func (ck *Clerk) Put(key string, value string, version rpc.Tversion) (err rpc.Err) {
	misses := ck.route(key, func(desk *shardgrp.Clerk) rpc.Err {
		err = desk.Put(key, value, version)
		return err
	})
	if misses > 0 && err == rpc.ErrVersion {
		return rpc.ErrMaybe
	}
	return err
}
