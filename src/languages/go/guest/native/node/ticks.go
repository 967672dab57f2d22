// Package node has the functions that src/languages/go/guest/prepare calls from a module's files, for the native machine.
package node

import "runtime"

// Turn is put into every loop that works towards its own end.
func Turn() { runtime.LabsTurn() }

// Tick is put into every other loop.
func Tick() { runtime.LabsTick() }

// Recur is put into every function that may call itself.
func Recur() { runtime.LabsTurn() }

// CalledBack is put into every function that is the value of a field, such as the Step of a model for Porcupine. The loops
// of other modules have no Tick, so without it their own time limits would never be reached.
func CalledBack() { runtime.LabsCalledBack() }

// LimitTime says that the tester fails the test if it takes so many more seconds. 0: it no longer does.
func LimitTime(seconds int) { runtime.LabsLimitTime(seconds) }

// Saving is put at the beginning of the persister's methods that save Raft's state.
func Saving(state []byte) { runtime.LabsSaving(len(state)) }

// Begin is put at the beginning of every function literal that is started as a goroutine.
func Begin() {
	if runtime.LabsBegin() {
		Note("resume")
	}
}
