// A key/value server since 2025, or the clerks of a test, as nodes of the simulator.
package main

import (
	"sort"

	"MODULE/kvraft1"
	"MODULE/kvtest1"
	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/tester1"
)

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	if config.Program != "clerk" {
		return tester.LabsGroupServer(n, config, kvraft.StartKVServer)
	}
	var o struct{ Servers []int }
	labrpc.Decode(config.Options, &o)
	// Since 2025 a clerk gets the servers in their own order: a server may answer who leads.
	sort.Ints(o.Servers)
	ids := map[string]int{}
	names := []string{}
	for i, id := range o.Servers {
		names = append(names, tester.ServerName(tester.GRP0, i))
		ids[names[i]] = id
	}
	clerk := kvraft.MakeClerk(tester.LabsClnt(n, ids), names)
	n.Watch(clerk)
	return node.Program{Call: func(method, args string) string { return kvtest.LabsCall(clerk, method, args) }}
}
