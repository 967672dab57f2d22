package node

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

// Trait is a way in which the tester of the run's year differs from that of 2022.
type Trait int64

// These have the order of traitBits in src/testkit/lab-test/tester-traits.ts, which explains them.
const (
	NeverKills Trait = 1 << iota
	HasOwnProcesses
	ConvertsArguments
	ReadsApplyChEarly
	InstallsWithoutAsking
	SkipsOldCommands
	IsolatesClerks
)

// Holds may already be asked while the submission's packages are initialized.
func (t Trait) Holds() bool { return box.traits&int64(t) != 0 }

// Structs has a pointer type for each struct that the submission declares (src/languages/go/guest/prepare/tester.go).
var Structs []reflect.Type

// Declares takes nil pointers to structs.
func Declares(pointers ...interface{}) {
	for _, pointer := range pointers {
		Structs = append(Structs, reflect.TypeOf(pointer))
	}
}

// notice tells the harness something that is no part of the trace (src/testkit/lab-test/forgiven.ts).
func notice(fields ...string) {
	syscall.Write(1, []byte("\x01notice "+strings.Join(fields, "\t")+"\n"))
}

var changesTold []string

// ReliesOnChange tells once that the submission needs its own version of a file that the course replaces.
//
// skip: the number of frames between the caller and the line to show; negative: there is no such line.
func ReliesOnChange(file, change string, skip int) {
	for _, told := range changesTold {
		if told == change {
			return
		}
	}
	changesTold = append(changesTold, change)
	place := ""
	if _, path, line, ok := runtime.Caller(skip + 1); ok && skip >= 0 {
		place = path + ":" + strconv.Itoa(line)
	}
	notice("change", place, file, change)
}

// The signals for accesses, as in src/languages/go/wasm/races/signals.ts.
const readBytes, writeBytes = 20, 21

// Reads tells the race detector that a package of the course reads these bytes for the submission.
func Reads(bytes []byte) { signalBytes(readBytes, bytes) }

// Writes is the same for a write.
func Writes(bytes []byte) { signalBytes(writeBytes, bytes) }

func signalBytes(what uintptr, bytes []byte) {
	if len(bytes) > 0 {
		labsRace(what, 0, uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)), 0)
	}
}
