// Package canary has three data races. It is compiled like a student's package, and the detector has to find exactly
// these before it is trusted with a program (src/harness/nodes/go/races/canary.ts).
package canary

import (
	"sync"
	"sync/atomic"
)

type shared struct {
	mu                    sync.Mutex
	locked, sent, flagged int
	flag                  int32
	field                 int
	table                 map[int]int
	list                  []int
}

// Run returns without any event from outside.
func Run() {
	s := &shared{table: map[int]int{}, list: make([]int, 4)}
	done := make(chan bool)
	go s.use(done)
	go s.use(done)
	<-done
	<-done
	s.sent = s.locked + s.field
}

func (s *shared) use(done chan bool) {
	s.mu.Lock()
	s.locked++
	s.mu.Unlock()
	if atomic.LoadInt32(&s.flag) == 0 {
		s.flagged = 1
		atomic.StoreInt32(&s.flag, 1)
	} else {
		s.flagged = 2
	}
	s.field = s.sent
	s.table[0] = 1
	copy(s.list, make([]int, s.sent+1))
	done <- true
}
