// A key/value server, or the clerks of a test, as nodes of the simulator.
package main

import (
	"fmt"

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
		operations := labrpc.Clerk{
			Get:    clerk.Get,
			Put:    func(key, value string) { clerk.Put(key, value) },
			Append: func(key, value string) { clerk.Append(key, value) },
		}
		return node.Program{Call: func(method, args string) string { return labrpc.CallClerk(operations, method, args) }}
	}
	kv := kvraft.StartKVServer(ends, o.Me, raft.LabsPersister(n, config.State, config.Snapshot), o.MaxRaftState)
	node.KillsAtEnd(kv)
	rf, services := raft.LabsServices(kv)
	return node.Program{
		RPC:   labrpc.Serve(services...),
		State: rf.GetState,
		Call: func(method, _ string) string {
			term, isLeader := rf.GetState()
			return fmt.Sprintf(`{"term":%d,"isLeader":%t}`, term, isLeader)
		},
	}
}
