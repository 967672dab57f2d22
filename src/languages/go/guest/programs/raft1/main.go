// One Raft server of the hand-outs since 2025 as a node of the simulator.
package main

import (
	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/raft1"
	"MODULE/raftapi"
	"MODULE/tester1"
)

type applyMsg = raftapi.ApplyMsg

func makeRaft(n *node.Node, config node.Config, o options, applyCh chan applyMsg) (raftServer, snapshotFunction) {
	persister := tester.LabsPersister(n, config.State, config.Snapshot)
	rf := raft.Make(labrpc.MakeEnds(n, o.Peers), o.Me, persister, applyCh)
	return rf, func(index int, snapshot []byte) { rf.Snapshot(index, snapshot) }
}
