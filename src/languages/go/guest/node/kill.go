package node

import (
	"reflect"
	"sort"
)

var (
	// The objects whose Kill the course's tester calls, in its order.
	victims     [8]interface{}
	victimCount int
	// IsKilled is true from the moment at which the node has left the run.
	IsKilled bool
	// The number of Awaited calls that have not returned.
	awaitedCalls int64
)

// Awaited makes a call for which the course's tester may still wait after Kill.
func Awaited(call func() string) string {
	awaitedCalls++
	defer func() { awaitedCalls-- }()
	return call()
}

// KillsAtEnd names an object whose Kill is called when the node crashes, or the test ends.
func KillsAtEnd(victim interface{}) {
	if !NeverKills.Holds() && victimCount < len(victims) {
		victims[victimCount] = victim
		victimCount++
	}
}

// afterKill is a step of a server that has left the run. The first one calls Kill. In the others its RPCs fail, and
// the service takes what it has applied. It returns false if there is nothing to kill. The mailbox's a tells how many
// awaited calls were left after the previous step.
func afterKill() bool {
	box.a = awaitedCalls
	if IsKilled {
		ids := make([]int, 0, len(waiting))
		for id, each := range waiting {
			// Kill ends no call on a socket. If Accept failed, log.Fatal(http.ListenAndServe(…)) would end the program.
			if !each.isForDevice {
				ids = append(ids, id)
			}
		}
		sort.Ints(ids)
		for _, id := range ids {
			answer(id, "", false)
		}
		return true
	}
	// The tester has no server before the constructor has returned.
	if victimCount == 0 || current.program.RPC == nil {
		return false
	}
	IsKilled = true
	current.program.Call = callKill
	work(task{node: current})
	return true
}

func callKill(_, _ string) string {
	for _, victim := range victims[:victimCount] {
		if kill := reflect.ValueOf(victim).MethodByName("Kill"); kill.IsValid() && kill.Type().NumIn() == 0 {
			kill.Call(nil)
		}
	}
	return "null"
}
