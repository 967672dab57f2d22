package counter

import (
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestRedials(t *testing.T) {
	path := t.TempDir() + "/nobody"
	for _, clients := range []int{1, 100} {
		var attempts int32
		var all sync.WaitGroup
		end := time.Now().Add(100 * time.Millisecond)
		all.Add(clients)
		for i := 0; i < clients; i++ {
			go func() {
				defer all.Done()
				for ; time.Now().Before(end); atomic.AddInt32(&attempts, 1) {
					net.Dial("unix", path)
				}
			}()
		}
		all.Wait()
		t.Log(attempts, "attempts")
	}
}
