package node

import (
	"reflect"
	"strconv"
	"syscall"
)

// Solutions take ids of requests and locks from package variables, which all nodes in the course's one process share. Here each
// node has its own copy, so the host keeps the copies of such a counter equal (src/languages/go/wasm/shared-counters.ts).

// Begins a line of the console that tells of a counter (src/languages/go/wasm/console-line.ts).
const counterMark = "\x01counter "

type counter struct {
	name     string
	variable reflect.Value
}

var counters []counter

// Counter takes the address of a package variable that only counts up (src/languages/go/guest/prepare/counters.go). givesIDs: its size
// decides nothing. Servers share only such a counter, because they must not learn anything from each other that way.
func Counter(name string, pointer interface{}, givesIDs bool) {
	isOfClerks := box.isMaker != 0 && !IsolatesClerks.Holds()
	isOfServers := box.isMaker == 0 && isOfTester && !HasOwnProcesses.Holds()
	if isOfClerks || isOfServers && givesIDs {
		counters = append(counters, counter{name, reflect.ValueOf(pointer).Elem()})
	}
}

// shareCounters is called when the packages are initialized, which happens only once in the course's process.
func shareCounters() {
	for _, each := range counters {
		v := each.variable
		if v.Kind() == reflect.Struct && v.Type().PkgPath() == "sync/atomic" {
			v = v.Field(v.NumField() - 1)
		}
		if v.CanInt() || v.CanUint() {
			place := strconv.Itoa(int(v.UnsafeAddr())) + " " + strconv.Itoa(int(v.Type().Size()))
			syscall.Write(2, []byte(counterMark+place+" "+each.name))
		}
	}
}
