// Package canary has known data races. It is compiled like a student's package, and the detector has to find them before
// it is trusted with a program (src/languages/go/wasm/races/race-watch.ts).
package canary

import (
	"sync"
	"sync/atomic"
)

// The cases, as the host numbers them.
const (
	correct = iota
	onField
	onMap
	onCopy
)

type shared struct {
	mu                           sync.Mutex
	locked, sent, flagged, field int
	flag                         int32
	table                        map[int]int
	list                         []int
}

// Run returns without any event from outside.
func Run(race int) {
	s := &shared{table: map[int]int{0: 0, 1: 1}, list: make([]int, 4)}
	done := make(chan bool)
	go s.use(race, done)
	go s.use(race, done)
	<-done
	<-done
	s.sent = s.locked + s.field
}

func (s *shared) use(race int, done chan bool) {
	s.mu.Lock()
	s.locked++
	s.mu.Unlock()
	if atomic.LoadInt32(&s.flag) == 0 {
		s.flagged = 1
		atomic.StoreInt32(&s.flag, 1)
	} else {
		s.flagged = 2
	}
	switch race {
	case correct:
		s.mu.Lock()
		s.table[s.sent]++
		s.mu.Unlock()
	case onField:
		s.field++
	case onMap:
		delete(s.table, 0)
	case onCopy:
		copy(s.list, make([]int, s.sent+1))
	}
	done <- true
}
