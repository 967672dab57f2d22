// A server of a replica group, one of the shard controller, or the clerks of a test, as nodes of the simulator.
package main

import (
	"fmt"

	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/raft"
	"MODULE/shardctrler"
	"MODULE/shardkv"
)

type options struct {
	Servers      []int
	Me           int
	Gid          int
	MaxRaftState int
	Ctrlers      []int
}

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	if config.Program == "shardctrler" || config.Program == "shardctrlerClerk" {
		return shardctrler.LabsStart(n, config)
	}
	var o options
	labrpc.Decode(config.Options, &o)
	ctrlers := labrpc.MakeEnds(n, o.Ctrlers)
	directory := node.Object(config.Options)["directory"].(map[string]interface{})
	makeEnd := func(name string) *labrpc.ClientEnd {
		id, ok := directory[name]
		if !ok {
			panic(fmt.Sprintf("make_end(%q): there is no server with this name", name))
		}
		return labrpc.MakeEnd(n, id.(int))
	}
	if config.Program == "shardkvClerk" {
		clerk := shardkv.MakeClerk(ctrlers, makeEnd)
		n.Watch(clerk)
		return labrpc.Clerk(clerk.Get, func(key, value string) { clerk.Put(key, value) }, func(key, value string) { clerk.Append(key, value) })
	}
	persister := raft.LabsPersister(n, config.State, config.Snapshot)
	kv := shardkv.StartServer(labrpc.MakeEnds(n, o.Servers), o.Me, persister, o.MaxRaftState, o.Gid, ctrlers, makeEnd)
	return raft.LabsProgram(kv)
}
