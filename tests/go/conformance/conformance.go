// Package conformance prints what a program observes of its machine. It prints the same natively and in the simulation.
package conformance

import (
	"fmt"
	"math/rand"
	"os"
)

// Observe writes one line to standard error for each observation.
func Observe() {
	say := func(name string, value interface{}) { fmt.Fprintf(os.Stderr, "observed %s: %v;\n", name, value) }
	Process(say)
	Clocks(say)
	Goroutines(say)
	Order(say)
	Files(say)
	Sockets(say)
}

// Process tells what a program observes of itself.
func Process(say func(name string, value interface{})) {
	say("is-init", os.Getpid() == 1)
	_, err := os.Hostname()
	say("hostname", err)
	rand.Seed(7)
	say("first-number-of-seed", rand.Int63())
	say("first-number-of-source", rand.New(rand.NewSource(7)).Int63())
}
