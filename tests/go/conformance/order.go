package conformance

import (
	"sync"
	"sync/atomic"
	"time"
)

// Order tells which goroutine usually goes on first when one of them wakes another.
func Order(say func(name string, value interface{})) {
	for _, each := range wakeUps {
		say("usually-first-after-"+each.name, usuallyFirst(each.prepare))
	}
}

// Overtakings tells for each way to wake a goroutine whether that goroutine ever goes on first.
func Overtakings(say func(name string, value interface{})) {
	for _, each := range wakeUps {
		say("is-overtaken-after-"+each.name, winsOfWaker(each.prepare) < orderTrials)
	}
}

// Each of these returns what one goroutine waits in, and what another one wakes it with.
var wakeUps = []struct {
	name    string
	prepare func() (wait, wake func())
}{
	{"unbuffered-send", func() (wait, wake func()) {
		channel := make(chan int)
		return func() { <-channel }, func() { channel <- 1 }
	}},
	{"buffered-send", func() (wait, wake func()) {
		channel := make(chan int, 1)
		return func() { <-channel }, func() { channel <- 1 }
	}},
	{"send-in-select", func() (wait, wake func()) {
		channel, never := make(chan int), make(chan int)
		return func() { <-channel }, func() {
			select {
			case channel <- 1:
			case <-never:
			}
		}
	}},
	{"receive", func() (wait, wake func()) {
		channel := make(chan int)
		return func() { channel <- 1 }, func() { <-channel }
	}},
	{"close", func() (wait, wake func()) {
		channel := make(chan int)
		return func() { <-channel }, func() { close(channel) }
	}},
	{"unlock", func() (wait, wake func()) {
		lock := new(sync.Mutex)
		lock.Lock()
		return func() { lock.Lock() }, func() { lock.Unlock() }
	}},
	{"signal", func() (wait, wake func()) {
		cond := sync.NewCond(new(sync.Mutex))
		return func() { cond.L.Lock(); cond.Wait() }, func() { cond.Signal() }
	}},
	{"done", func() (wait, wake func()) {
		group := new(sync.WaitGroup)
		group.Add(1)
		return func() { group.Wait() }, func() { group.Done() }
	}},
	{"go", nil},
}

const orderTrials = 21

// usuallyFirst returns "waker" or "woken". A busy machine may disturb single trials, so the majority decides.
func usuallyFirst(prepare func() (wait, wake func())) string {
	if 2*winsOfWaker(prepare) > orderTrials {
		return "waker"
	}
	return "woken"
}

func winsOfWaker(prepare func() (wait, wake func())) int {
	wins := 0
	for i := 0; i < orderTrials; i++ {
		if isWakerFirst(prepare) {
			wins++
		}
	}
	return wins
}

// isWakerFirst makes one trial. Without prepare, the other goroutine is a new one.
func isWakerFirst(prepare func() (wait, wake func())) bool {
	var arrivals int32
	ended := make(chan struct{})
	arrive := func() { atomic.AddInt32(&arrivals, 1); close(ended) }
	if prepare == nil {
		go arrive()
	} else {
		wait, wake := prepare()
		go func() { wait(); arrive() }()
		time.Sleep(2 * ms)
		wake()
	}
	isFirst := atomic.AddInt32(&arrivals, 1) == 1
	<-ended
	return isFirst
}
