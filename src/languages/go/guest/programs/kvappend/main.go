// The key/value server of 2024, one of its clerks, or a process with any number of them, as nodes of the simulator.
package main

import (
	"fmt"

	"MODULE/kvsrv"
	"MODULE/labrpc"
	"MODULE/labsnode"
)

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	switch config.Program {
	case "kvappendClerk":
		call := newClerk(n, config)
		return node.Program{Call: func(method, args string) string { return call(method, node.Values(args)) }}
	case "kvappendCrowd":
		return node.Program{Call: func(method, args string) string {
			values := node.Values(args)
			for i := 0; i < values[2].(int); i++ {
				newClerk(n, config)(method, values)
			}
			return "null"
		}}
	}
	server := kvsrv.StartKVServer()
	return node.Program{RPC: labrpc.Serve(server), Call: func(_, _ string) string { return fmt.Sprint(node.KeptBytes()) }}
}

// newClerk makes a clerk, and returns the function that carries out its operations.
func newClerk(n *node.Node, config node.Config) func(method string, values []interface{}) string {
	var o struct{ Server int }
	labrpc.Decode(config.Options, &o)
	clerk := kvsrv.MakeClerk(labrpc.MakeEnds(n, []int{o.Server})[0])
	if config.Program == "kvappendClerk" {
		n.Watch(clerk)
	}
	return func(method string, values []interface{}) string {
		key := values[0].(string)
		switch method {
		case "get":
			return node.Quote(clerk.Get(key))
		case "append":
			return node.Quote(clerk.Append(key, values[1].(string)))
		}
		clerk.Put(key, values[1].(string))
		return "null"
	}
}
