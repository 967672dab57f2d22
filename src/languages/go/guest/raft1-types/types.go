package raft

import (
	"MODULE/raftapi"
	"MODULE/tester1"
)

type labsPersister = tester.Persister
type labsApplyMsg = raftapi.ApplyMsg

var labsNodeOf = tester.LabsNode
