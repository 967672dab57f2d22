// A correct program that uses what the labs need of Go's runtime and library (src/languages/go/build/probe.ts). It panics
// where something does not work.
package main

import (
	"bytes"
	"fmt"
	"math/rand"
	"runtime"
	"sync"
	"time"

	"MODULE/labgob"
	"MODULE/labrpc"
	"MODULE/labsnode"
)

type Command struct{ Text string }

type Message struct {
	Command interface{}
	Number  int64
}

type Probe struct{ number int64 }

func (p *Probe) Echo(args *Message, reply *Message) { *reply = Message{args.Command, p.number} }

// The checks of the other files.
var further []func()

func main() { node.Serve(start) }

func start(n *node.Node, _ node.Config) node.Program {
	labgob.Register(Command{})
	p := &Probe{rand.Int63()}
	return node.Program{RPC: labrpc.Serve(p), Call: func(_, _ string) string {
		checkGoroutines()
		checkMemory()
		checkGob()
		var reply Message
		isDelivered := labrpc.MakeEnd(n, 1-n.ID()).Call("Probe.Echo", &Message{Command: Command{"x"}}, &reply)
		require(isDelivered && reply.Command == Command{"x"}, "an RPC does not carry a registered type")
		require(reply.Number != p.number, "two nodes draw the same random numbers")
		for _, check := range further {
			check()
		}
		fmt.Println("done")
		return "true"
	}}
}

func require(holds bool, otherwise string) {
	if !holds {
		panic(otherwise)
	}
}

func checkGoroutines() {
	var mu sync.Mutex
	done := make(chan bool)
	start := time.Now()
	for i := 0; i < 3; i++ {
		go func() {
			mu.Lock()
			defer mu.Unlock()
			time.Sleep(time.Second)
			done <- true
		}()
	}
	for i := 0; i < 3; i++ {
		select {
		case <-done:
		case <-time.After(2 * time.Second):
			panic("a goroutine does not wake up")
		}
	}
	require(time.Since(start).Round(100*time.Millisecond) == 3*time.Second, "timers do not follow the virtual clock")
}

func checkMemory() {
	kept := make([][]byte, 16)
	for i := range kept {
		kept[i] = make([]byte, 1<<20)
		kept[i][i] = 1
	}
	runtime.GC()
	for i := range kept {
		require(kept[i][i] == 1 && kept[i][i+1] == 0, "memory changes when it grows")
	}
}

func checkGob() {
	var state bytes.Buffer
	var read Message
	require(labgob.NewEncoder(&state).Encode(Message{Command: Command{"x"}}) == nil, "gob does not encode")
	require(labgob.NewDecoder(&state).Decode(&read) == nil && read.Command == Command{"x"}, "gob does not decode")
}
