package machine

import "testing"

func TestThousandsOfGoroutinesAtOnce(t *testing.T) {
	done := make(chan bool)
	for count := 0; count < 5000; count++ {
		go func() { <-done }()
	}
	for turn := 0; turn < 200; {
		turn++
	}
	close(done)
}
