// The key/value server on one machine, or the clients that take locks there, as nodes of the simulator.
package main

import (
	"MODULE/kvsrv1"
	"MODULE/kvsrv1/lock"
	"MODULE/labsnode"
)

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	if config.Program != "lockClient" {
		return kvsrv.LabsStart(n, config)
	}
	clerk := kvsrv.LabsClerk(n, config)
	locks := map[string]*lock.Lock{}
	return node.Program{Call: func(method, args string) string {
		name := node.Values(args)[0].(string)
		if locks[name] == nil {
			locks[name] = lock.MakeLock(clerk, name)
			n.Watch(locks[name])
		}
		if method == "acquire" {
			locks[name].Acquire()
		} else {
			locks[name].Release()
		}
		return "null"
	}}
}
