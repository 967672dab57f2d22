package node

import "syscall"

// noteLacks lets the harness know of the first call that works on Linux, and fails here
// (src/testkit/lab-test/lacking-calls.ts).
func noteLacks() {
	syscall.LabsLacks = func(what string) {
		syscall.LabsLacks = func(string) {}
		current.Observe("lacks", Quote(what))
	}
}

// Lacks tells the harness of something else that the program needs, so that a later failure has no verdict.
func Lacks(what string) { syscall.LabsLacks(what) }
