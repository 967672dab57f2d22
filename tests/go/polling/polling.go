package raft

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

type signal struct {
	mu     sync.Mutex
	isSet  bool
	number int32
	closed chan bool
}

func (s *signal) get() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isSet
}

func (s *signal) ping() {
	if !s.get() {
		s.pong()
	}
}

func (s *signal) pong() { s.ping() }

var waits = map[string]func(*signal){
	"three clauses": func(s *signal) {
		for began := time.Now(); time.Since(began) < 8*time.Millisecond && !s.get(); runtime.Gosched() {
		}
	},
	"counted atomic": func(s *signal) {
		for i := 0; i < 1e8 && atomic.LoadInt32(&s.number) == 0; i++ {
		}
	},
	"range": func(s *signal) {
		for range [1e6]struct{}{} {
			select {
			case <-s.closed:
				return
			default:
			}
		}
	},
	"goto": func(s *signal) {
	again:
		if !s.get() {
			goto again
		}
	},
	"recursion": (*signal).ping,
	"literal": func(s *signal) {
		var wait func()
		wait = func() {
			if !s.get() {
				wait()
			}
		}
		wait()
	},
	"variable": func(s *signal) {
		for !s.isSet {
		}
	},
	"inner loop": func(s *signal) {
		for isSet := false; !isSet; {
			s.mu.Lock()
			for range [3000]struct{}{} {
				isSet = s.isSet
			}
			s.mu.Unlock()
		}
	},
}

// checkGoroutines panics if a loop takes the wrong time, or misses what it waits for.
func checkGoroutines() {
	began, i := time.Now(), 0
	for i < 500000 {
		i++
	}
	for next := func() bool { i--; return i > 400000 }; next(); {
	}
	if took := time.Since(began); took > time.Millisecond {
		panic(fmt.Sprint("computing took ", took))
	}
	for name, wait := range waits {
		time.Sleep(5 * time.Millisecond)
		s, began := &signal{closed: make(chan bool)}, time.Now()
		time.AfterFunc(3*time.Millisecond, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.isSet = true
			atomic.StoreInt32(&s.number, 1)
			close(s.closed)
		})
		wait(s)
		if took := time.Since(began); !s.get() || took > 8*time.Millisecond {
			panic(fmt.Sprint(name, " took ", took))
		}
	}
	offers, taken := make(chan int), 0
	go func() {
		for range offers {
		}
	}()
	time.Sleep(5 * time.Millisecond)
	for i := 0; i < 100; i++ {
		select {
		case offers <- i:
			taken++
		default:
		}
	}
	if taken != 1 {
		panic(fmt.Sprint(taken, " offers were taken"))
	}
}
