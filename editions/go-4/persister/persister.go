package raft

import labsnode "MODULE/labsnode"

// The node whose disk a persister is.
var labsDisks = map[*Persister]*labsnode.Node{}

// LabsNode returns the node whose disk a persister is.
func LabsNode(ps *Persister) *labsnode.Node { return labsDisks[ps] }

// LabsPersister is a persister that holds what the node's disk held when it started.
func LabsPersister(n *labsnode.Node, state, snapshot []byte) *Persister {
	ps := MakePersister()
	ps.raftstate, ps.snapshot = state, snapshot
	labsDisks[ps] = n
	return ps
}

// labsSaved comes last in every method of the persister, the student's own included.
func (ps *Persister) labsSaved() {
	if n := labsDisks[ps]; n != nil {
		n.Save(ps.raftstate, ps.snapshot)
	}
}
