package node

import (
	"math/rand"
	"reflect"
)

// Clerks are made together and work apart (src/harness/nodes/go/go-host.ts). One program runs their constructors. When one
// has returned, the host copies the program, and the clerk goes on in the copy. Goroutines of the other clerks are in
// the copy, too: they stop at their next RPC.

func (n *Node) publishMade() {
	box.isMade = 0
	if n.isMade {
		box.isMade = 1
	}
}

// Each copy has so many numbers of a counter to itself. The ranges of 2,000 copies fit into 31 bits.
const counterRange = 1000000

var (
	counters     [64]interface{}
	counterCount int
)

// Counter takes the address of a package's variable that only counts up (src/sdk/go/prepare/counters.go). Solutions take
// ids of requests and locks from such variables, which are unique in the course's one process.
func Counter(variable interface{}) {
	if counterCount < len(counters) {
		counters[counterCount] = variable
		counterCount++
	}
}

// goOnAlone makes this copy of the program that of the current node. The ids that it draws or counts from now on are not
// those of any other copy.
func goOnAlone(number int, seed int64) {
	box.isMaker = 0
	for _, n := range nodes {
		n.isElsewhere = n != current
	}
	rand.LabsFactor = int64(mix(uint64(seed)) | 1)
	runtimeSeed = uint64(seed) + 1
	for _, counter := range counters[:counterCount] {
		advance(counter, number*counterRange)
	}
}

func advance(counter interface{}, by int) {
	if KeepsCounters.Holds() {
		return
	}
	box.isShifted = 1
	v := reflect.ValueOf(counter).Elem()
	if v.Kind() == reflect.Struct && v.Type().PkgPath() == "sync/atomic" {
		number := v.Field(v.NumField() - 1)
		v = reflect.NewAt(number.Type(), number.Addr().UnsafePointer()).Elem()
	}
	switch {
	case v.CanInt():
		// A narrow counter stays positive.
		v.SetInt(v.Int() + int64(by)&(1<<(v.Type().Bits()-1)-1))
	case v.CanUint():
		v.SetUint(v.Uint() + uint64(by))
	}
}
