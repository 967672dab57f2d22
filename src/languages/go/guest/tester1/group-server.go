package tester

import (
	"time"

	"MODULE/labrpc"
	"MODULE/labsnode"
)

// LabsGroupOptions are those of a server that is one of a Raft group.
type LabsGroupOptions struct {
	Servers               []int
	Me, Gid, MaxRaftState int
}

// LabsGroupServer starts a server of a replicated service.
//
// start: (servers, gid, me, persister, maxRaftState), as the hand-out declares it.
func LabsGroupServer(n *node.Node, config node.Config, start interface{}) node.Program {
	var o LabsGroupOptions
	labrpc.Decode(config.Options, &o)
	persister := LabsPersister(n, config.State, config.Snapshot)
	services := LabsServices(start, labrpc.MakeEnds(n, o.Servers), Tgid(o.Gid), o.Me, persister, o.MaxRaftState)
	return labrpc.Replica(stateOf(services), services...)
}

// stateOf finds the method that tells term and role.
func stateOf(services []interface{}) func() (int, bool) {
	for _, service := range services {
		if rf, ok := service.(interface{ GetState() (int, bool) }); ok {
			return rf.GetState
		}
	}
	panic("the start function must return the server and its Raft, as the handout does")
}

// Servers of a group that shares a node.
const localServers = 3

// LabsLocalNames are the names of the servers of a group that shares a node.
func LabsLocalNames() []string {
	names := make([]string, localServers)
	for i := range names {
		names[i] = ServerName(GRP0, i)
	}
	return names
}

// LabsLocalGroup starts all servers of a replicated service in one node. Whoever is asked, the leader answers, as soon as
// there is one.
func LabsLocalGroup(start interface{}) node.Program {
	group := make([]node.Program, localServers)
	ends := make([]*labrpc.ClientEnd, localServers)
	for i := range ends {
		ends[i] = labrpc.MakeLocalEnd(&group[i])
	}
	for me := range group {
		services := LabsServices(start, ends, Tgid(GRP0), me, MakePersister(), -1)
		group[me] = labrpc.Replica(stateOf(services), services...)
	}
	return node.Program{RPC: func(method, args string) string {
		for ; ; time.Sleep(10 * time.Millisecond) {
			for _, server := range group {
				if _, isLeader := server.State(); isLeader {
					return server.RPC(method, args)
				}
			}
		}
	}}
}
