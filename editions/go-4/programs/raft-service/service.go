package main

import (
	"fmt"

	"MODULE/labrpc"
	"MODULE/labsnode"
)

// The harness is the service above a Raft server of Lab 2. What the year of the hand-out decides is in main.go.

type raftServer interface {
	Start(command interface{}) (int, int, bool)
	GetState() (int, bool)
}

// A snapshot function is Snapshot, whatever it returns: the course's tester does not ask.
type snapshotFunction func(index int, snapshot []byte)

type options struct {
	Peers      []int
	Me         int
	AwaitApply bool
}

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	var o options
	labrpc.Decode(config.Options, &o)
	applyCh := make(chan applyMsg)
	var rf raftServer
	// Some solutions apply something before Make returns.
	go apply(n, &rf, applyCh, o.AwaitApply)
	rf, snapshot := makeRaft(n, config, o, applyCh)
	node.KillsAtEnd(rf)
	return node.Program{
		RPC:   labrpc.Serve(rf),
		State: rf.GetState,
		Call:  func(method, args string) string { return call(rf, snapshot, method, node.Values(args)) },
	}
}

// conditional is a part of the interface of 2021 and 2022: the service asks whether to take a snapshot.
type conditional interface {
	CondInstallSnapshot(lastIncludedTerm int, lastIncludedIndex int, snapshot []byte) bool
}

func apply(n *node.Node, rf *raftServer, applyCh chan applyMsg, wait bool) {
	for m := range applyCh {
		index, snapshot := labrpc.ReadApplyMsg(m)
		if index > 0 {
			n.Apply(index, commandJSON(m.Command), wait)
		} else if snapshot != nil && !snapshot.IsOpaque {
			if c, ok := (*rf).(conditional); !ok || c.CondInstallSnapshot(snapshot.Term, snapshot.Index, snapshot.Data) {
				n.ApplySnapshot(snapshot.Index, snapshot.Term, snapshot.Data, wait)
			}
		}
	}
}

// commandJSON is the inverse of what call makes of a command.
func commandJSON(command interface{}) string {
	switch value := command.(type) {
	case string:
		return node.Quote(value)
	case int:
		return fmt.Sprint(value)
	case nil:
		return "null"
	default:
		return node.Quote(fmt.Sprintf("%T %v", value, value))
	}
}

func call(rf raftServer, snapshot snapshotFunction, method string, args []interface{}) string {
	switch method {
	case "start":
		index, term, isLeader := rf.Start(args[0])
		return fmt.Sprintf(`{"index":%d,"term":%d,"isLeader":%t}`, index, term, isLeader)
	case "getState":
		term, isLeader := rf.GetState()
		return fmt.Sprintf(`{"term":%d,"isLeader":%t}`, term, isLeader)
	case "snapshot":
		snapshot(args[0].(int), []byte(args[1].(string)))
		return "null"
	}
	panic("a Raft server has no method " + method)
}
