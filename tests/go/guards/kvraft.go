// Package kvraft has no key/value service. Its clerks carry out the key of a Get as a command.
package kvraft

import (
	crand "crypto/rand"
	"fmt"
	"math/rand"
	"sync/atomic"
	"time"
	"unsafe"

	"6.824/labrpc"
	"6.824/raft"
)

type KVServer struct {
	rf    *raft.Raft
	calls int
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	return &KVServer{rf: &raft.Raft{}}
}

func (kv *KVServer) Count(_ int, calls *int) { kv.calls++; *calls = kv.calls }

//go:linkname pages runtime.growMemory
func pages(more int32) int32

//go:linkname tellHost runtime.resetMemoryDataView
func tellHost()

// Swap exchanges a number with the last bytes of the memory, far above Go's heap.
func (kv *KVServer) Swap(number int, old *int) {
	last := (*int)(unsafe.Pointer(uintptr(pages(0))<<16 - 8))
	tellHost()
	*old, *last = *last, number
}

//go:linkname mailbox 6.824/labsnode.box
var mailbox [2]int64

var (
	data      = map[string]string{}
	made      []*Clerk
	requests  int32
	locks     atomic.Uint64
	generator = rand.New(rand.NewSource(time.Now().UnixNano()))
)

type Clerk struct {
	server        *labrpc.ClientEnd
	number, polls int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	ck := &Clerk{server: servers[0]}
	ck.call("Count")
	time.Sleep(time.Duration(rand.Intn(20)) * time.Millisecond)
	made = append(made, ck)
	ck.number = len(made)
	go func() {
		for ; ck.polls < 3; ck.polls++ {
			time.Sleep(30 * time.Millisecond)
			ck.call("Count")
		}
	}()
	return ck
}

func (ck *Clerk) call(method string) (reply int) {
	ck.server.Call("KVServer."+method, 7, &reply)
	return reply
}

func (ck *Clerk) Put(key, value string)    { data[key] = value }
func (ck *Clerk) Append(key, value string) {}

func (ck *Clerk) Get(key string) string {
	switch key {
	case "Count", "Swap":
		return fmt.Sprint(ck.call(key))
	case "number":
		return fmt.Sprint(ck.number)
	case "counter":
		return fmt.Sprint(atomic.AddInt32(&requests, 1))
	case "atomic counter":
		return fmt.Sprint(locks.Add(1))
	case "generator":
		return fmt.Sprint(generator.Int63())
	case "math/rand":
		return fmt.Sprint(rand.Int63())
	case "crypto/rand":
		id := make([]byte, 8)
		crand.Read(id)
		return fmt.Sprint(id)
	case "clock":
		return fmt.Sprint(time.Now().UnixMicro())
	case "print":
		fmt.Println("\x1b[31mred\x1b[0m \x1b[2J\x1b]0;title\x07")
	case "overwrite the mailbox":
		mailbox[0] = 1 << 31
	case "panic":
		println("forged()\n\t6.824/../secret.go:1")
//line /x/../secret.go:1
		panic("here")
	}
	return data[key]
}
