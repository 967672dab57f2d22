// Package mr has no MapReduce: it compares what the labs have in the place of encoding/gob and net/rpc with the originals.
package mr

import (
	"fmt"

	rpc "6.824/labsnet"
	"6.824/original"
)

type KeyValue struct{ Key, Value string }

type Coordinator struct{}

func (c *Coordinator) Done() bool { return true }

func MakeCoordinator(seeds []string, rounds int) *Coordinator {
	for _, seed := range seeds {
		compareMessages(seed, rounds)
	}
	refused := 0
	for _, receiver := range receivers {
		ours, theirs := fmt.Sprint(rpc.Register(receiver)), fmt.Sprint(original.Register(receiver))
		if ours != theirs {
			fmt.Printf("register %T\n  ours     %s\n  original %s\n", receiver, ours, theirs)
		}
		if theirs != "<nil>" {
			refused++
		}
	}
	fmt.Println("registered", len(receivers)-refused, "refused", refused)
	return &Coordinator{}
}

func Worker(mapf func(string, string) []KeyValue, reducef func(string, []string) string) {}
