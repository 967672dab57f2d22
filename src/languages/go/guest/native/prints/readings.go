package node

import "runtime"

// What src/languages/go/guest/prints/prints.go needs of the native machine.

func mayRead() bool { return isVirtual }

func aside(f func()) { runtime.LabsAside(f) }

func tellReading(probe int, kind int64, values ...interface{}) {
	tell := func() {
		beginNote("reading")
		head := [...]interface{}{probe, kind}
		for i := range head {
			writeWhole(valueIn(&head[i]), identity)
		}
		for i := range values {
			writeWhole(valueIn(&values[i]), display)
		}
		sendNote()
	}
	runtime.LabsOnSystemStack(tell)
}
