package node

import (
	"math/rand"
	"sync"
	"syscall"
	_ "unsafe"
)

//go:linkname processors runtime.numCPUStartup
var processors int32

// The node is a server or a clerk of the course's tester. Those of MapReduce and Gossip Glomers are programs of their own.
var isOfTester bool

// beginProcess gives the program what tells one process from another, before the submission's packages are initialized.
func beginProcess() {
	// With one, the course's tester would begin every test with a warning. Goroutines take turns all the same.
	processors = 2
	program := first.parsed().Program
	if program == "standalone" {
		return
	}
	noteLacks()
	syscall.LabsProcessID = 1000*int(1+first.seed%4000) + first.node.id%1000
	if program != "coordinator" && program != "worker" {
		isOfTester = true
		shareGenerators()
	}
}

// In the course's one process, all servers draw from the global generator and from those of package variables, one after the
// other. So they get different numbers even from a constant seed. Here each server has its own copy of these generators.
func shareGenerators() {
	rand.LabsSourceOffset, rand.LabsIsSeeded = first.seed, false
}

// leaveSeed moves a newly seeded global generator on, as the draws of the other servers would have done.
func leaveSeed() {
	if isOfTester && rand.LabsIsSeeded {
		// The generator has a lock, at which a drawn order would give way to other goroutines before the step has begun.
		onLock := sync.LabsLock
		sync.LabsLock = nil
		rand.Seed(rand.Int63() + first.seed)
		rand.LabsIsSeeded = false
		sync.LabsLock = onLock
	}
}

// endInitialization is called when the package variables have their values. Later generators belong to one server.
func endInitialization() {
	rand.LabsSourceOffset = 0
	leaveSeed()
	shareCounters()
}
