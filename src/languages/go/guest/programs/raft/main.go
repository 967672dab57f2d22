// One Raft server of the hand-outs up to 2024 as a node of the simulator.
package main

import (
	"reflect"

	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/raft"
)

type applyMsg = raft.ApplyMsg

func makeRaft(n *node.Node, config node.Config, o options, applyCh chan applyMsg) (raftServer, snapshotFunction) {
	persister := raft.LabsPersister(n, config.State, config.Snapshot)
	rf := raft.Make(labrpc.MakeEnds(n, o.Peers), o.Me, persister, applyCh)
	return rf, func(index int, snapshot []byte) {
		// Until Lab 2D nobody needs it, and some have removed it.
		method := reflect.ValueOf(rf).MethodByName("Snapshot")
		if !method.IsValid() {
			panic("Raft has no method Snapshot(index int, snapshot []byte)")
		}
		node.CallFitting(method.Interface(), index, snapshot)
	}
}
