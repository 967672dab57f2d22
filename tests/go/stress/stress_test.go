// Each goroutine here is too short to rest.
package stress

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func stress(t *testing.T, goroutines, each int, add func(), get func() int) {
	var done sync.WaitGroup
	for i := 0; i < goroutines; i++ {
		done.Add(1)
		go func() {
			defer done.Done()
			for j := 0; j < each; j++ {
				add()
			}
		}()
	}
	if done.Wait(); get() != goroutines*each {
		t.Fatal("an update is lost")
	}
}

type counter struct {
	mu    sync.Mutex
	value int
}

func (c *counter) get() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.value
}

func (c *counter) change(to func(old int) int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.value = to(c.value)
}

func TestLostUnderLocks(t *testing.T) {
	var c counter
	stress(t, 200, 100, func() {
		old := c.get()
		c.change(func(int) int { return old + 1 })
	}, c.get)
}

func TestLostInAtomics(t *testing.T) {
	var value atomic.Int32
	stress(t, 200, 100, func() {
		old := value.Load()
		value.Store(old + 1)
	}, func() int { return int(value.Load()) })
}

func TestLostWhileComputing(t *testing.T) {
	var c counter
	stress(t, 50, 1, func() {
		old := c.get()
		for i := 0; i < 300_000; i++ {
		}
		c.change(func(int) int { return old + 1 })
	}, c.get)
}

func TestCorrect(t *testing.T) {
	var c counter
	start := time.Now()
	stress(t, 200, 100, func() { c.change(func(old int) int { return old + 1 }) }, c.get)
	if time.Since(start) > 5*time.Millisecond {
		t.Fatal("an interruption has taken time")
	}
}
