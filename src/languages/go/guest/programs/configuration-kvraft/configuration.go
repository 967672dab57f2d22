package main

import (
	"runtime"
	"strings"

	"MODULE/kvraft1"
	"MODULE/kvsrv1"
	"MODULE/labsnode"
	"MODULE/tester1"
)

// Begins the method of a call by the clerk of Lab 2. The servers of both labs are called KVServer.
const single = "Single"

func init() {
	tester.LabsMethod = func(method string) string {
		// The callers are Clnt.Call, and a clerk.
		if _, file, _, _ := runtime.Caller(2); strings.Contains(file, "/kvsrv1/") {
			return single + method
		}
		return method
	}
}

// startConfiguration starts the servers that keep the configuration where a student has gone on to Lab 5's optional last
// part: those of Lab 4. Nothing ever happens to them, so they share a node. The student may have switched that part
// off: a clerk of Lab 2 reaches the server of Lab 2.
func startConfiguration(n *node.Node, config node.Config) node.Program {
	group := tester.LabsLocalGroup(kvraft.StartKVServer)
	var server node.Program
	return node.Program{RPC: func(method, args string) string {
		if !strings.HasPrefix(method, single) {
			return group.RPC(method, args)
		}
		if server.RPC == nil {
			server = kvsrv.LabsStart(n, config)
		}
		return server.RPC(method[len(single):], args)
	}}
}
