// Package kv is a key/value service. The keys that a test uses choose its flaws.
package kv

import (
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"traced/labrpc"
)

type Args struct{ Key, Value string }

type Reply struct {
	Value  string
	IsBusy bool
}

type task struct{ Value string }

type KVServer struct {
	mu     sync.Mutex
	data   map[string]string
	slots  []int
	tasks  []*task
	rounds int
	hits   int64
	tester interface{}
}

func StartServer() *KVServer {
	kv := KVServer{data: map[string]string{}}
	kv.slots = make([]int, 5)
	kv.tasks = []*task{{}, {}}
	return &kv
}

func (kv *KVServer) Get(args *Args, reply *Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	reply.Value = kv.data[args.Key]
	reply.IsBusy = args.Key == "never" || args.Key == "slow" && reply.Value == ""
}

func (kv *KVServer) Put(args *Args, reply *Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if args.Key == "mixed" {
		kv.mix(reply)
	}
	if args.Key != "lost" {
		kv.data[args.Key] = args.Value
	}
}

// mix writes in ways that the names of fields do not tell apart.
func (kv *KVServer) mix(reply *Reply) int64 {
	kv.slots[0] = 7
	kv.slots[1] = 8
	first := kv.tasks[0]
	first.Value = "through a pointer"
	kv.tasks[1].Value = "directly"
	reply.Value = "no task's"
	rest := kv.slots[2:]
	rest[0] = 9
	sort.Ints(rest)
	for ; kv.rounds < 20; kv.rounds++ {
	}
	for _, slot := range []int{3, 0} {
		kv.slots[slot] = 7
	}
	return atomic.AddInt64(&kv.hits, 1)
}

type Clerk struct{ end *labrpc.ClientEnd }

func MakeClerk(end *labrpc.ClientEnd) *Clerk { return &Clerk{end} }

func (ck *Clerk) Get(key string) string {
	for {
		var reply Reply
		if ck.end.Call("KVServer.Get", &Args{Key: key}, &reply) && !reply.IsBusy {
			return reply.Value
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func (ck *Clerk) Put(key, value string) { ck.end.Call("KVServer.Put", &Args{key, value}, &Reply{}) }

// Clear is a write that the checker does not know.
func (ck *Clerk) Clear(key string) { ck.Put(key, "") }
