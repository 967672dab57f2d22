package rsm

import (
	"fmt"

	"MODULE/kvsrv1/rpc"
	"MODULE/labgob"
	"MODULE/labrpc"
	labsnode "MODULE/labsnode"
	"MODULE/tester1"
)

// The requests and results of the tests have types of their own, as they have in the course's.
type labsInc struct{}
type labsNull struct{}
type labsSum struct{ N int }
type labsNothing struct{}

func init() {
	for _, value := range []interface{}{Op{}, labsInc{}, labsNull{}, labsSum{}, labsNothing{}} {
		labgob.Register(value)
	}
}

// labsCounter is the service on top: src/sdk/programs/rsm.ts has the same one.
type labsCounter struct{ count int }

func (c *labsCounter) DoOp(request any) any {
	if _, ok := request.(labsNull); ok {
		return labsNothing{}
	}
	if _, ok := request.(labsInc); !ok {
		return fmt.Sprintf("DoOp got %T, not the request", request)
	}
	c.count++
	return labsSum{c.count}
}

func (c *labsCounter) Snapshot() []byte        { return []byte(fmt.Sprint(c.count)) }
func (c *labsCounter) Restore(snapshot []byte) { fmt.Sscan(string(snapshot), &c.count) }

// LabsStart starts one replica of a counter.
func LabsStart(n *labsnode.Node, config labsnode.Config) labsnode.Program {
	var o tester.LabsGroupOptions
	labrpc.Decode(config.Options, &o)
	counter := &labsCounter{}
	persister := tester.LabsPersister(n, config.State, config.Snapshot)
	rsm := MakeRSM(labrpc.MakeEnds(n, o.Servers), o.Me, persister, o.MaxRaftState, counter)
	n.Watch(rsm)
	program := labrpc.Replica(rsm.Raft().GetState, rsm.Raft())
	labsnode.KillsAtEnd(rsm.Raft())
	getState := program.Call
	program.Call = func(method, args string) string {
		switch method {
		case "submit":
			return labsnode.Awaited(func() string { return labsSubmit(rsm, args != `["null"]`) })
		case "count":
			return fmt.Sprint(counter.count)
		}
		return getState(method, args)
	}
	return program
}

func labsSubmit(rsm *RSM, isIncrement bool) string {
	var err rpc.Err
	var result any
	if isIncrement {
		err, result = rsm.Submit(labsInc{})
	} else {
		err, result = rsm.Submit(labsNull{})
	}
	if err != rpc.OK {
		return fmt.Sprintf(`{"err":%s}`, labsnode.Quote(string(err)))
	}
	value := labsnode.Quote(fmt.Sprintf("%T %v", result, result))
	switch result := result.(type) {
	case labsSum:
		value = fmt.Sprint(result.N)
	case string:
		value = labsnode.Quote(result)
	case labsNothing:
		value = "null"
	}
	return fmt.Sprintf(`{"err":"OK","value":%s}`, value)
}
