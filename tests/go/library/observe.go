package kvraft

import (
	"fmt"
	"hash/fnv"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"time"
)

func recurse(depth int) int {
	if depth == 0 {
		return 0
	}
	var frame [16]int
	frame[depth%16] = recurse(depth - 1)
	return frame[depth%16] + 1
}

// observe returns a hash of all that a program can learn of its schedule, and the number of collections. Each turn of its
// goroutines makes so many extra allocations.
func observe(extra int) string {
	hash, ready := fnv.New64(), make(chan int)
	close(ready)
	pools := make([]sync.Pool, 50)
	var group sync.WaitGroup
	for me := 0; me < 6; me++ {
		me := me
		group.Add(1)
		go func() {
			defer group.Done()
			for turn := 0; turn < 300; turn++ {
				garbage := make([]*[64]int, 40+extra)
				for i := range garbage {
					garbage[i] = new([64]int)
				}
				runtime.SetFinalizer(garbage[0], func(*[64]int) { fmt.Fprint(hash, "finalized") })
				choice := 0
				select {
				case <-ready:
				case <-ready:
					choice = 1
				}
				for key := range map[int]int{1: 1, 2: 2, 3: 3, 4: 4} {
					fmt.Fprint(hash, key)
				}
				pool := &pools[turn%len(pools)]
				fmt.Fprint(hash, me, choice, rand.Int(), time.Now().UnixNano(), pool.Get(), runtime.NumGoroutine())
				pool.Put(turn)
				switch turn % 20 {
				case 0:
					time.Sleep(time.Millisecond)
				case 1:
					os.WriteFile("file", []byte("text"), 0o666)
				case 2:
					// After many readings within one step, each further one takes time.
					for start := time.Now(); turn%100 == 2 && time.Since(start) == 0; choice++ {
					}
					fmt.Fprint(hash, choice)
				case 3:
					recurse(200)
				default:
					runtime.Gosched()
				}
			}
		}()
	}
	group.Wait()
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return fmt.Sprint(hash.Sum64(), memory.NumGC)
}

var large []byte

// finalize waits for a finalizer, after further collections that it has not asked for.
func finalize(int) string {
	done := make(chan string)
	runtime.SetFinalizer(new([64]int), func(*[64]int) { done <- "finalized" })
	runtime.GC()
	for i := 0; i < 100; i++ {
		large = make([]byte, 1<<20)
	}
	return <-done
}
