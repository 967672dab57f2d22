package example

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestTypedAtomic(t *testing.T) {
	var seats atomic.Int32
	book := func() {
		if seats.Load() == 0 {
			seats.Add(1) // the booking
		}
	}
	together(book, book)
	if seats.Load() != 1 {
		t.Fatal("one seat was booked twice")
	}
}

// A job's flag is set through a function, so that its callers have no site for that.
type job struct {
	reply   chan bool
	isSaved bool
}

func (j *job) save() { j.isSaved = true }

func (j *job) acknowledge() {
	j.reply <- true
} // after the reply

func expectSaved(t *testing.T, work func(*job)) {
	j := &job{reply: make(chan bool, 1)}
	go work(j)
	if <-j.reply; !j.isSaved {
		t.Fatal("the job is acknowledged, and not saved")
	}
}

func TestAfterSend(t *testing.T) {
	expectSaved(t, func(j *job) {
		j.reply <- true
		j.save() // after the send
	})
}

func TestAfterSelect(t *testing.T) {
	expectSaved(t, func(j *job) {
		select {
		case j.reply <- true:
		default:
		}
		j.save() // after the select
	})
}

func TestAfterHelper(t *testing.T) {
	expectSaved(t, func(j *job) {
		j.acknowledge()
		j.save()
	})
}

func TestAfterClose(t *testing.T) {
	expectSaved(t, func(j *job) {
		close(j.reply)
		j.save() // after the close
	})
}

func TestAfterDone(t *testing.T) {
	var j job
	var done sync.WaitGroup
	done.Add(1)
	go func() {
		done.Done()
		j.save() // after the Done
	}()
	if done.Wait(); !j.isSaved {
		t.Fatal("the job is done, and not saved")
	}
}

func TestOrderOfDefers(t *testing.T) {
	expectSaved(t, func(j *job) {
		defer j.save() // the last deferred call
		defer close(j.reply)
	})
}

func expectHeadStart(t *testing.T, sleep func()) {
	order := make(chan int, 2)
	go func() { order <- 1 }()
	sleep()
	order <- 2
	if first, second := <-order, <-order; first > second {
		t.Fatal("wrong order")
	}
}

func TestHeadStart(t *testing.T) {
	expectHeadStart(t, func() { time.Sleep(10 * time.Millisecond) })
}

func TestHeadStartByTimer(t *testing.T) {
	expectHeadStart(t, func() { <-time.After(10 * time.Millisecond) })
}

// The tester of 2025 has a type of this name.
type rfsrv struct{}

func (*rfsrv) Kill() {}

func TestAppliedAfterCrash(t *testing.T) {
	applied := make(chan int, 1)
	go func() { applied <- 1 }()
	time.Sleep(time.Millisecond)
	new(rfsrv).Kill()
	if len(applied) == 0 {
		t.Fatal("the entry is still on its way")
	}
}
