package raft

import (
	labsbytes "bytes"
	labsreflect "reflect"

	labsnode "MODULE/labsnode"
)

// The persister is the submission's own. Only the names of its exported methods are known.

// labsDisk connects a persister with the disk of a node.
type labsDisk struct {
	node            *labsnode.Node
	state, snapshot labsContent
}

// labsContent is the state or the snapshot in a persister.
type labsContent struct {
	// ReadRaftState or ReadSnapshot.
	read func() []byte
	// The field whose bytes read returns, which saves a copy and a lock at every save; nil: there is none.
	field *[]byte
	// Since 2021 a persister copies bytes. Before that, the caller may write to them again.
	isCopied bool
	saved    []byte
}

var labsDisks = map[*Persister]*labsDisk{}

// LabsNode returns the node whose disk a persister is.
func LabsNode(ps *Persister) *labsnode.Node {
	if disk := labsDisks[ps]; disk != nil {
		return disk.node
	}
	return nil
}

// LabsPersister is a persister that holds what the node's disk held when it started.
func LabsPersister(n *labsnode.Node, state, snapshot []byte) *Persister {
	labsCheckSave()
	ps := MakePersister()
	disk := &labsDisk{n, labsContent{read: ps.ReadRaftState}, labsContent{read: ps.ReadSnapshot}}
	hasState, hasSnapshot := disk.state.load(ps, state), disk.snapshot.load(ps, snapshot)
	if !(hasState && hasSnapshot) && len(state)+len(snapshot) > 0 {
		labsSave(ps, state, snapshot)
	}
	labsDisks[ps] = disk
	return ps
}

// labsSave calls the method that saves both, which got another name in 2023.
func labsSave(ps interface{}, state, snapshot []byte) {
	switch ps := ps.(type) {
	case interface{ Save(_, _ []byte) }:
		ps.Save(state, snapshot)
	case interface{ SaveStateAndSnapshot(_, _ []byte) }:
		ps.SaveStateAndSnapshot(state, snapshot)
	}
}

// labsCheckSave notices a persister that keeps its snapshot where the course's loses it.
func labsCheckSave() {
	// A student's method may try to decode these bytes.
	defer func() { recover() }()
	ps := MakePersister()
	labsSave(ps, nil, []byte("?"))
	if labsSave(ps, nil, nil); len(ps.ReadSnapshot()) > 0 {
		labsnode.ReliesOnChange("persister.go", "saving a nil snapshot keeps the old one", -1)
	}
}

// load looks for the field, and fills it. It returns false if there is none.
func (c *labsContent) load(ps *Persister, data []byte) bool {
	c.saved = data
	fields := labsreflect.ValueOf(ps).Elem()
	for i := 0; i < fields.NumField() && c.field == nil; i++ {
		if field := fields.Field(i); field.Type() == labsreflect.TypeOf(data) {
			c.try((*[]byte)(field.Addr().UnsafePointer()))
		}
	}
	if c.field != nil && len(data) > 0 {
		if *c.field = data; !c.isCopied {
			*c.field = append([]byte(nil), data...)
		}
	}
	return c.field != nil
}

func (c *labsContent) try(field *[]byte) {
	defer func(before []byte) { *field = before; recover() }(*field)
	*field = []byte("?")
	if read := c.read(); string(read) == "?" {
		c.field, c.isCopied = field, &read[0] != &(*field)[0]
	}
}

// now returns bytes that nobody changes, and the same ones until the next save.
func (c *labsContent) now() []byte {
	var data []byte
	if c.field == nil {
		data = c.read()
	} else if data = *c.field; c.isCopied {
		return data
	}
	if !labsbytes.Equal(data, c.saved) {
		c.saved = append([]byte(nil), data...)
	}
	return c.saved
}

// labsSaved comes last in every method that changes the persister, the student's own included.
//
//go:noinline
func (ps *Persister) labsSaved() {
	if disk := labsDisks[ps]; disk != nil {
		disk.node.Save(disk.state.now(), disk.snapshot.now())
	}
}
