//go:debug asynctimerchan=0
package machine

import (
	"encoding/gob"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestWorkInABubbleTakesNoTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		var begun atomic.Int32
		for i := 0; i < 100; i++ {
			go func() { begun.Add(1) }()
		}
		synctest.Wait()
		t.Log(begun.Load())
		go func() { begun.Store(0) }()
		for begun.Load() != 0 {
		}
		gob.NewEncoder(io.Discard).Encode(make([]byte, 1<<20))
		t.Log(time.Since(start))
	})
}

func TestASocketDoesNotBlockDurably(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		listener, _ := net.Listen("tcp", "127.0.0.1:0")
		near, _ := net.Dial("tcp", listener.Addr().String())
		far, _ := listener.Accept()
		near.Write([]byte("hello"))
		count, err := far.Read(make([]byte, 9))
		t.Log(count, err, time.Since(start))
	})
}
