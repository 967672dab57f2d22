package machine

import (
	crand "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Correct code that waits for two seconds without sleeping.
func later(f func()) { time.AfterFunc(2*time.Second, f) }

func TestPollMutex(t *testing.T) {
	var mu sync.Mutex
	done := false
	later(func() { mu.Lock(); done = true; mu.Unlock() })
	isDone := func() bool { mu.Lock(); defer mu.Unlock(); return done }
	for !isDone() {
	}
}

func TestPollAtomic(t *testing.T) {
	var done int32
	later(func() { atomic.StoreInt32(&done, 1) })
	for atomic.LoadInt32(&done) == 0 {
	}
}

var flag bool

func TestPollPlain(t *testing.T) {
	later(func() { flag = true })
	for !flag {
	}
}

func TestPollSelect(t *testing.T) {
	done := make(chan bool)
	later(func() { close(done) })
	for {
		select {
		case <-done:
			return
		default:
		}
	}
}

func TestPollClock(t *testing.T) {
	for start := time.Now(); time.Since(start) < 2*time.Second; {
	}
}

func TestPollGosched(t *testing.T) {
	var done atomic.Bool
	later(func() { done.Store(true) })
	for !done.Load() {
		runtime.Gosched()
	}
}

func TestPollRetry(t *testing.T) {
	var ready atomic.Bool
	later(func() { ready.Store(true) })
	for reply := make(chan bool); ; {
		go func() { reply <- ready.Load() }()
		if <-reply {
			return
		}
	}
}

// Wrong code.
func TestStuckLoop(t *testing.T) {
	for n := 1; n != 0; {
		n |= 1
	}
}

func TestFailsAside(t *testing.T) {
	go t.Fatal("no leader")
	for {
		time.Sleep(10 * time.Millisecond)
	}
}

func TestUnlockedMap(t *testing.T) {
	tally := map[int]int{}
	for range 4 {
		go func() {
			for n := range 100000 {
				tally[n%64]++
			}
		}()
	}
	time.Sleep(time.Second)
}

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return 1 + depth(n-1)
}

func TestDeepRecursion(t *testing.T) {
	if depth(1000000) != 1000000 {
		t.Fail()
	}
}

func TestNoOtherGoroutine(t *testing.T) {
	if count := runtime.NumGoroutine(); count != 2 {
		t.Fatal(count)
	}
}

// Sources of chance.
var garbage []byte

func TestChance(t *testing.T) {
	pool := sync.Pool{New: func() any { return rand.Int() }}
	a, b, key := make(chan int, 1), make(chan int, 1), make([]byte, 4)
	names := map[string]int{}
	var group sync.WaitGroup
	for i := 0; i < 40; i++ {
		names[fmt.Sprint(i)] = i
		group.Add(1)
		go func(i int) {
			defer group.Done()
			for n := 0; n < 20; n++ {
				garbage = make([]byte, 100000)
				pool.Put(pool.Get())
				time.Sleep(time.Duration(rand.Intn(1000)) * time.Microsecond)
			}
			os.WriteFile(t.TempDir()+"/f", garbage, 0o600)
			fmt.Print(i, " ")
		}(i)
	}
	group.Wait()
	a <- 1
	b <- 2
	select {
	case <-a:
		fmt.Println("a")
	case <-b:
		fmt.Println("b")
	}
	crand.Read(key)
	for name := range names {
		fmt.Print(name, " ")
	}
	fmt.Println(key, pool.Get(), time.Now().UnixNano())
}

func TestAddresses(t *testing.T) {
	set := map[*[5]int]int{}
	for i := 0; i < 40; i++ {
		set[new([5]int)] = i
	}
	for _, i := range set {
		fmt.Print(i, " ")
	}
}
