// A key/value server, or the clerks of a test, as nodes of the simulator.
package main

import (
	// Until 2019 the package in this folder was raftkv.
	kvraft "MODULE/kvraft"
	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/raft"
)

type options struct {
	Servers      []int
	Me           int
	MaxRaftState int
}

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	var o options
	labrpc.Decode(config.Options, &o)
	ends := labrpc.MakeEnds(n, o.Servers)
	if config.Program == "clerk" {
		clerk := kvraft.MakeClerk(ends)
		n.Watch(clerk)
		return labrpc.Clerk(clerk.Get, func(key, value string) { clerk.Put(key, value) }, func(key, value string) { clerk.Append(key, value) })
	}
	kv := kvraft.StartKVServer(ends, o.Me, raft.LabsPersister(n, config.State, config.Snapshot), o.MaxRaftState)
	return raft.LabsProgram(kv)
}
