package conformance

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// Goroutines tells what a program observes of its scheduler.
func Goroutines(say func(name string, value interface{})) {
	var isDone int32
	time.AfterFunc(3*ms, func() { atomic.StoreInt32(&isDone, 1) })
	for atomic.LoadInt32(&isDone) == 0 {
	}
	say("spin-sees-timer", isDone)

	began := time.Now()
	for ; time.Since(began) < 3*ms; runtime.Gosched() {
	}
	say("spin-sees-clock", time.Since(began) > 3*ms)

	say("computing-is-quick", sometimes(func() bool {
		began, i := time.Now(), 0
		for i < 100000 {
			i++
		}
		return time.Since(began) < 20*ms
	}))

	var shared sync.RWMutex
	shared.RLock()
	go func() { shared.Lock(); shared.Unlock() }()
	say("waiting-writer-blocks-reader", sometimes(func() bool {
		if !shared.TryRLock() {
			return true
		}
		shared.RUnlock()
		return false
	}))
	shared.RUnlock()

	cond, names := sync.NewCond(new(sync.Mutex)), make(chan string)
	for _, name := range []string{"a", "b", "c"} {
		go func(name string) { cond.L.Lock(); names <- name; cond.Wait(); cond.L.Unlock(); names <- name }(name)
		<-names
	}
	order := ""
	for len(order) < 3 {
		cond.L.Lock()
		cond.Signal()
		cond.L.Unlock()
		order += <-names
	}
	say("cond-wakes-in-order", order)

	say("sends-without-waiting-are-mostly-dropped", sometimes(func() bool {
		numbers, sent := make(chan int), 0
		defer close(numbers)
		go func() {
			for range numbers {
			}
		}()
		time.Sleep(ms)
		for i := 0; i < 100; i++ {
			select {
			case numbers <- i:
				sent++
			default:
			}
		}
		return sent > 0 && sent < 5
	}))

	say("goroutine-begins-after-its-parent-goes-on", sometimes(func() bool {
		var hasBegun int32
		go atomic.StoreInt32(&hasBegun, 1)
		return atomic.LoadInt32(&hasBegun) == 0
	}))
}

// sometimes repeats an observation that a busy machine may disturb.
func sometimes(observe func() bool) bool {
	for i := 0; i < 500; i++ {
		if observe() {
			return true
		}
		time.Sleep(2 * ms)
	}
	return false
}
