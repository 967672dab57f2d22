package variables

import (
	"bytes"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

type entry struct {
	term    int8
	command any
}

type ring struct{ next *ring }

type Raft struct {
	mu            sync.Mutex
	me, votedFor  int
	id            uint64
	share         float32
	word, text    string
	log           []entry
	pair          [2]bool
	snapshot      []byte
	buffer        bytes.Buffer
	last, none    map[string]*entry
	applied       chan int
	timeout       time.Duration
	never, heard  time.Time
	dead          atomic.Bool
	newest        atomic.Pointer[entry]
	self          *Raft
	ring          *ring
	problem       error
	onLeaderElect func()
}

func MakeService(receiver any) {}

func TestVariables(t *testing.T) {
	rf := &Raft{votedFor: -1, id: 1<<64 - 1, share: 0.1, word: "größe", text: strings.Repeat("ab", 100) + "z"}
	MakeService(rf)
	for i := 0; i < 100; i++ {
		rf.log = append(rf.log, entry{-2, i})
	}
	rf.snapshot = make([]byte, 1000)
	rf.buffer.WriteString("abc")
	rf.last = map[string]*entry{"x": {1, "put"}}
	rf.applied = make(chan int, 2)
	rf.applied <- 1
	close(rf.applied)
	rf.timeout = 1500 * time.Microsecond
	time.Sleep(2 * time.Second)
	rf.heard = time.Now()
	rf.dead.Store(true)
	rf.newest.Store(&entry{})
	rf.self = rf
	rf.ring = &ring{}
	rf.ring.next = rf.ring
	rf.problem = errors.New("late")
	t.Fail()
}
