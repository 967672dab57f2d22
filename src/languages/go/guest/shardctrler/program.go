package shardctrler

import (
	"MODULE/labrpc"
	labsnode "MODULE/labsnode"
	"MODULE/raft"
)

// The tests have the shards of the hand-out: a package with another number does not compile.
var _ [10]struct{} = [NShards]struct{}{}

type labsOptions struct {
	Servers []int
	Me      int
}

// LabsStart starts a server of the controller, or one of its clerks. Lab 4B needs both, beside its own.
func LabsStart(n *labsnode.Node, config labsnode.Config) labsnode.Program {
	var o labsOptions
	labrpc.Decode(config.Options, &o)
	ends := labrpc.MakeEnds(n, o.Servers)
	if config.Program == "shardctrlerClerk" {
		clerk := MakeClerk(ends)
		n.Watch(clerk)
		return labsnode.Program{Call: func(method, args string) string { return labsCall(clerk, method, labsnode.Values(args)) }}
	}
	// Only a call after := is redirected to a constructor that a student has changed (prepare/constructor.go).
	sc := StartServer(ends, o.Me, raft.LabsPersister(n, config.State, config.Snapshot))
	return raft.LabsProgram(sc)
}

func labsCall(clerk *Clerk, method string, args []interface{}) string {
	switch method {
	case "query":
		config := clerk.Query(args[0].(int))
		return labrpc.Configuration{Num: config.Num, Shards: config.Shards[:], Groups: config.Groups}.JSON()
	case "join":
		clerk.Join(labrpc.Groups(args[0]))
	case "leave":
		gids := []int{}
		for _, gid := range args[0].([]interface{}) {
			gids = append(gids, gid.(int))
		}
		clerk.Leave(gids)
	case "move":
		clerk.Move(args[0].(int), args[1].(int))
	}
	return "null"
}
