package node

import "time"

// Calls of callbacks at one moment after which time passes, and how much. A real machine makes about as many in that time.
const (
	callbacksMax  = 100000
	callbacksTime = 100 * time.Millisecond
)

var (
	callbacks     int
	callbacksAtMs int64
)

// CalledBack is put into every function that is the value of a field, such as the Step of a model for Porcupine. The loops
// of other modules have no Tick, so without it their own time limits would never be reached.
func CalledBack() {
	if isInBubble() {
		return
	}
	if callbacksAtMs != box.now {
		callbacks, callbacksAtMs = 0, box.now
	}
	if callbacks++; callbacks >= callbacksMax {
		callbacks = 0
		time.Sleep(callbacksTime)
	}
}
