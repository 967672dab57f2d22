// The coordinator or a worker of a MapReduce job, as a process in the simulator.
package main

import (
	"os"
	"time"

	"MODULE/labrpc"
	"MODULE/labsnet"
	"MODULE/labsnode"
	"MODULE/mr"
)

type coordinatorOptions struct {
	Files   []string
	NReduce int
}

type workerOptions struct {
	Coordinator int
	Application string
	// Calls of these kinds wait until the harness releases them.
	Holds []string
}

// Since 2026 coordinator and workers are told the name of their socket before everything else.
const socket = "/tmp/5840-mr-Zk7dQw2LpR9xTb4NcV6h"

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	node.ProcessesData()
	if config.Program == "coordinator" {
		var o coordinatorOptions
		labrpc.Decode(config.Options, &o)
		net.Connect(n.ID())
		go coordinate(o)
		return node.Program{RPC: net.Answer}
	}
	var o workerOptions
	labrpc.Decode(config.Options, &o)
	net.Connect(o.Coordinator)
	gates := map[string]chan struct{}{}
	for _, kind := range o.Holds {
		gates[kind] = make(chan struct{})
	}
	go work(n, applications[o.Application], gates)
	return node.Program{RPC: net.Answer, Call: func(_, args string) string {
		kind := node.Values(args)[0].(string)
		if gate := gates[kind]; gate != nil {
			close(gate)
			delete(gates, kind)
		}
		return "null"
	}}
}

// coordinate is the main function of the course's mrcoordinator.
func coordinate(o coordinatorOptions) {
	c := node.CallFitting(mr.MakeCoordinator, socket, o.Files, o.NReduce)[0].Interface().(interface{ Done() bool })
	for !c.Done() {
		time.Sleep(time.Second)
	}
	time.Sleep(time.Second)
	os.Exit(0)
}

func work(n *node.Node, app application, gates map[string]chan struct{}) {
	observed := func(kind, name string, disturb func(name string), compute func()) {
		n.Observe(kind+"-begin", node.Quote(name))
		if gate := gates[kind]; gate != nil {
			<-gate
		}
		if disturb != nil {
			disturb(name)
		}
		compute()
		n.Observe(kind+"-end", node.Quote(name))
	}
	defer endWithoutCoordinator()
	node.CallFitting(mr.Worker, socket, func(filename string, contents string) (pairs []mr.KeyValue) {
		observed("map", filename, app.disturbMap, func() { pairs = app.mapf(filename, contents) })
		return pairs
	}, func(key string, values []string) (result string) {
		observed("reduce", key, app.disturbReduce, func() { result = app.reducef(key, values) })
		return result
	})
	os.Exit(0)
}

// endWithoutCoordinator makes a panic an ordinary end: a worker notices by a call without an answer that the job is over.
func endWithoutCoordinator() {
	if net.IsGone() && recover() != nil {
		os.Exit(2)
	}
}
