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
	Peers          []int
	Me             int
	AwaitApply     bool
	TakesSnapshots bool
	PromptInterval int
	StartsLate     bool
}

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	var o options
	labrpc.Decode(config.Options, &o)
	node.StartsLate = o.StartsLate
	applyCh := make(chan applyMsg)
	var rf raftServer
	if node.ReadsApplyChEarly.Holds() {
		go apply(n, &rf, applyCh, o)
	}
	rf, snapshot := makeRaft(n, config, o, applyCh)
	if !node.ReadsApplyChEarly.Holds() {
		go apply(n, &rf, applyCh, o)
	}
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

// apply is both of the course's readers. The one without snapshots ignores them, and takes any index below 1.
func apply(n *node.Node, rf *raftServer, applyCh chan applyMsg, o options) {
	mindsIndex := o.TakesSnapshots && !node.SkipsOldCommands.Holds()
	for {
		m, wasWaiting, isOpen := receive(applyCh)
		if !isOpen {
			return
		}
		if snapshot := labrpc.ReadSnapshot(m); snapshot != nil && o.TakesSnapshots {
			c, asks := (*rf).(conditional)
			if !asks || node.InstallsWithoutAsking.Holds() || c.CondInstallSnapshot(snapshot.Term, snapshot.Index, snapshot.Data) {
				node.Reads(snapshot.Data)
				n.ApplySnapshot(snapshot.Index, snapshot.Term, snapshot.Data, o.AwaitApply)
			}
		} else if index, isValid := labrpc.ReadCommand(m); isValid && (index > 0 || mindsIndex) {
			if index < 0 {
				panic(fmt.Sprintf("an ApplyMsg has the CommandIndex %d, but the first entry is at index 1", index))
			}
			if wasWaiting && o.snapshotsAtOnce(index) {
				node.MayOvertakeSender()
			}
			n.Apply(index, commandJSON(m.Command), o.AwaitApply)
			node.ReleaseSender()
		}
	}
}

// receive also tells whether the sender was there first.
func receive(applyCh chan applyMsg) (m applyMsg, wasWaiting, isOpen bool) {
	select {
	case m, isOpen = <-applyCh:
		return m, true, isOpen
	default:
		m, isOpen = <-applyCh
		return m, false, isOpen
	}
}

// snapshotsAtOnce tells whether the course's tester calls Snapshot straight after it has received this index. A server
// with its own process first waits for an RPC to the tester, so the sender always goes on before that call.
func (o options) snapshotsAtOnce(index int) bool {
	return o.PromptInterval > 0 && (index+1)%o.PromptInterval == 0 && !node.HasOwnProcesses.Holds()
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
		node.ReleaseSender()
		snapshot(args[0].(int), []byte(args[1].(string)))
		return "null"
	}
	panic("a Raft server has no method " + method)
}
