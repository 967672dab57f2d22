package node

// A receiver that finds the sender waiting goes on first, and a real one gets far before the sender has woken up. Our
// service needs the harness for what it does next, so the sender stays behind its send until then. No time passes for that.

var (
	// The next goroutine that ends a send waits for this channel to close.
	senderHold   chan struct{}
	isSenderHeld bool
)

// MayOvertakeSender is called straight after a receive from a sender that was waiting. The seed decides whether that
// goroutine stays behind its send until ReleaseSender. On a real machine, too, another core often wakes it in time.
func MayOvertakeSender() {
	if oneIn(2) {
		senderHold = make(chan struct{})
	}
}

// ReleaseSender lets the sender go on as soon as the caller waits, for example for the sender's lock.
func ReleaseSender() {
	if senderHold == nil {
		return
	}
	// A hold must order nothing for the race detector.
	Mute()
	close(senderHold)
	Unmute()
	senderHold = nil
	isSenderHeld = false
}

// stayBehind is called after each send. The goroutine that a receive has woken is the next to run, so it gets here first.
func stayBehind() {
	if senderHold == nil || isSenderHeld {
		return
	}
	isSenderHeld = true
	Mute()
	<-senderHold
	Unmute()
}
