package shardkv

import "6.824/shardctrler"

// Err is the outcome of a request.
type Err string

const (
	OK             Err = "OK"
	ErrWrongLeader Err = "ErrWrongLeader"
	ErrWrongGroup  Err = "ErrWrongGroup"
)

// 4B: the arguments and replies of your RPCs here.

// key2shard says which shard a key belongs to. The tests use the same rule: do not change it.
func key2shard(key string) int {
	if key == "" {
		return 0
	}
	return int(key[0]) % shardctrler.NShards
}
