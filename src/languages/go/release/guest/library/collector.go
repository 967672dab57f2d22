// Joins the package runtime (src/languages/go/release/patches/collector.ts).
package runtime

import "unsafe"

// A collection is going on; and the program has asked for it, with GC. Only then are pools emptied, and finalizers started.
var labsIsCollecting, labsIsAsked bool

//go:nosplit
func labsGarbageBytes() uint64 {
	return uint64(*(*uint32)(unsafe.Pointer(uintptr(labsGarbageBytesAt))))
}

// labsIsQuiet tells whether collections must leave no trace in the run.
//
//go:nosplit
func labsIsQuiet() bool { return labsGarbageBytes() != 0 }

func labsIsDue() bool {
	live, marked := gcController.heapLive.Load(), gcController.heapMarked
	return memstats.enablegc && gcphase == _GCoff && live >= marked+marked/2+labsGarbageBytes()
}

// labsCollect marks and sweeps the whole heap on the goroutine that allocates. No other goroutine runs meanwhile.
func labsCollect(trigger gcTrigger) {
	gp := getg()
	if gp == gp.m.g0 || gp.m.locks > 0 || gp.m.preemptoff != "" {
		return
	}
	param, wasAside := gp.param, *labsAside()
	*labsAside(), labsIsCollecting, labsIsAsked = 1, true, trigger.kind == gcTriggerCycle
	gcStart(trigger)
	// In this mode, the end of marking sweeps at once.
	work.mode = gcForceBlockMode
	for gcphase == _GCmark {
		systemstack(labsMark)
		if gp.param != nil {
			gp.param = nil
			gcMarkDone()
		}
	}
	if finalizers := wakefing(); finalizers != nil {
		goready(finalizers, 0)
	}
	labsWakeCleanups()
	gp.param, *labsAside(), labsIsCollecting, labsIsAsked = param, wasAside, false, false
}

func labsMark() { gcAssistAlloc1(getg().m.curg, 1<<40) }

// labsFinalized runs a finalizer of syscall/js at once, which only lets the host forget a value. False: it is another one.
func labsFinalized(object unsafe.Pointer, finalizer *funcval) bool {
	const prefix = "syscall/js.makeValue."
	if name := funcname(findfunc(finalizer.fn)); len(name) < len(prefix) || name[:len(prefix)] != prefix {
		return false
	}
	(*(*func(unsafe.Pointer))(unsafe.Pointer(&finalizer)))(object)
	return true
}
