package kvsrv

import (
	"fmt"

	"MODULE/kvsrv1/rpc"
	"MODULE/kvtest1"
	"MODULE/labrpc"
	labsnode "MODULE/labsnode"
	"MODULE/tester1"
)

// LabsStart starts the one server of Lab 2, one of its clerks, or a process with any number of them.
func LabsStart(n *labsnode.Node, config labsnode.Config) labsnode.Program {
	switch config.Program {
	case "kvsrvClerk":
		clerk := LabsClerk(n, config)
		n.Watch(clerk)
		return labsnode.Program{Call: func(method, args string) string { return kvtest.LabsCall(clerk, method, args) }}
	case "kvsrvCrowd":
		return labsnode.Program{Call: func(_, args string) string { return labsPutAll(n, config, labsnode.Values(args)[0].(int)) }}
	}
	persister := tester.LabsPersister(n, config.State, config.Snapshot)
	services := tester.LabsServices(StartKVServer, []*labrpc.ClientEnd{}, tester.Tgid(tester.GRP0), 0, persister)
	return labsnode.Program{RPC: labrpc.Serve(services...), Call: func(_, _ string) string { return labsCountKept() }}
}

// Memory that counts as one entry of a table: a tenth of the entries that clients may leave are 10 bytes for each.
const labsEntryBytes = 100

// labsCountKept measures what the server keeps, in entries of tables.
func labsCountKept() string {
	return fmt.Sprint(labsnode.KeptBytes() / labsEntryBytes)
}

// labsPutAll has clerks put one value each under the same key. It returns how many puts succeeded.
func labsPutAll(n *labsnode.Node, config labsnode.Config, clerks int) string {
	version := rpc.Tversion(0)
	for i := 0; i < clerks; i++ {
		if LabsClerk(n, config).Put("k", fmt.Sprintf("%01000d", i), version) == rpc.OK {
			version++
		}
	}
	return fmt.Sprint(version)
}

// LabsClerk makes the clerk of a node.
func LabsClerk(n *labsnode.Node, config labsnode.Config) kvtest.IKVClerk {
	var o struct{ Server int }
	labrpc.Decode(config.Options, &o)
	name := tester.ServerName(tester.GRP0, 0)
	clerk := MakeClerk(tester.LabsClnt(n, map[string]int{name: o.Server}), name)
	return clerk
}
