package node

import (
	"unsafe"

	canary "MODULE/labscanary"
)

// Signals to the race detector (src/languages/go/wasm/races/signals.ts). The channels of this package order nothing
// there: these say what the course's network and tester order.
const (
	// Until unmute, the goroutine works for the simulator.
	mute = iota
	unmute
	// The goroutine is a new one, which comes after nothing: the course starts one for every RPC.
	beginRPC
	beginCall
	// A handler's work happens before the messages that may be a consequence of its reply.
	toNetwork
	fromNetwork
	// Constructors, the tester's calls, applies and operations on files come one after the other.
	toTester
	fromTester
	// The same for a request, from the moment at which it arrives. One that is lost orders nothing.
	request
	// The goroutine's work so far happens before all later messages.
	listen
	// The goroutine asks for term and role after every step. Its locks shall not order the others.
	beginSampling
)

// The instrumented module has a hook before every call of this function.
//
//go:nosplit
//go:noinline
func labsRace(signal, goroutine, address, size, caller uintptr) {}

func signal(what uintptr) { labsRace(what, 0, 0, 0, 0) }

func signalRequest(to int, args string) {
	labsRace(request, 0, *(*uintptr)(unsafe.Pointer(&args)), uintptr(len(args)), uintptr(to))
}

// Mute hides from the detector what only the simulator reads, until Unmute.
func Mute()   { signal(mute) }
func Unmute() { signal(unmute) }

// Listens is for a server that offers its methods by itself.
func Listens() { signal(listen) }

// AfterConstructors is for a call of a server in the same node.
func AfterConstructors() { signal(fromTester) }

func handleMuted() bool {
	signal(mute)
	if box.kind == eventCanary {
		go canary.Run(int(box.a))
	}
	isEvent := box.kind == eventCanary || handle()
	signal(unmute)
	return isEvent
}

func signalTask(isRPC bool) {
	if isRPC {
		signal(beginRPC)
		signal(fromNetwork)
	} else {
		signal(beginCall)
		signal(fromTester)
	}
}

func signalResult(isRPC bool) {
	if isRPC {
		signal(toNetwork)
	} else {
		signal(toTester)
	}
}
