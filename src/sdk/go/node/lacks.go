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
