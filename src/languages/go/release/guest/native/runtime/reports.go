package runtime

import "unsafe"

// labsFrame precedes each piece of a report (src/languages/go/native/protocol.ts).
type labsFrame struct {
	seal            uint64
	atNs            int64
	trace, event    uint64
	process         uint32
	length, hasMore uint16
	kind            [16]byte
}

// Linux does not mix so short a write with those of other processes.
const labsPieceBytes = 16 << 10

var (
	// A secret of labs and the first process, which grows by one with each frame. So nobody who gets at the socket can add
	// a result, or hide a frame inside one of their own.
	labsSeal       uint64
	labsReporter   uint32
	labsReportLock mutex
)

// labsView is unsafe.String without its panics, which the runtime forbids where it prints.
func labsView(at unsafe.Pointer, length int) string {
	return *(*string)(unsafe.Pointer(&stringStruct{at, length}))
}

// LabsObserver is set while a run is recorded (src/languages/go/guest/native/node/notes.go).
var LabsObserver func(event string)

// The compiler cannot know that the observer does not keep its text.
func labsObserve(event string) {
	if LabsObserver != nil {
		systemstack(func() { LabsObserver(*(*string)(noescape(unsafe.Pointer(&event)))) })
	}
}

func labsReport(kind, text string) {
	if !labsIsOn {
		return
	}
	labsObserve(kind)
	frame := labsFrame{atNs: nanotime() - labsRun.startNs, process: labsReporter, hasMore: 1}
	copy(frame.kind[:], kind)
	if faketime != 0 {
		frame.trace, frame.event = labsMoment()
	} else if gp := getg().m.curg; gp != nil {
		frame.event = gp.goid
	}
	lock(&labsReportLock)
	for frame.hasMore != 0 {
		if len(text) <= labsPieceBytes {
			frame.hasMore = 0
		}
		if labsIsFirst {
			labsSeal++
		}
		frame.seal = labsSeal
		frame.length = uint16(min(len(text), labsPieceBytes))
		parts := [2]string{labsView(unsafe.Pointer(&frame), int(unsafe.Sizeof(frame))), text[:frame.length]}
		labsCall(_SYS_WRITEV, labsHostFD, uintptr(unsafe.Pointer(&parts)), 2, 0)
		text = text[frame.length:]
	}
	unlock(&labsReportLock)
}

// LabsReport tells labs something (src/languages/go/native/heard-run.ts). It does not change the run.
func LabsReport(kind, text string) { systemstack(func() { labsReport(kind, text) }) }

// LabsStop makes a report at which labs ends the run, and starts it again in another way.
func LabsStop(kind, text string) {
	LabsReport(kind, text)
	for {
		labsCall(_SYS_PPOLL, 0, 0, 0, 0)
	}
}

// LabsLeave ends a run on the virtual clock that is about to depend on something else than its seed.
func LabsLeave(what string) {
	if faketime != 0 {
		LabsStop("leave", what)
	}
}

// LabsLack is called for something that only the real clock can serve, and only outside the sandbox.
func LabsLack(what string) {
	LabsLeave(what)
	if labsIsOn && labsHasPrefix(what, "the program ") {
		LabsReport("no program", what)
	}
	if labsRun.isSandboxed {
		LabsReport("lacks", what)
	}
}

// labsPrint takes the runtime's own output. labs hears of a panic even if the output of its process is discarded.
func labsPrint(bytes []byte) {
	text := labsView(unsafe.Pointer(unsafe.SliceData(bytes)), len(bytes))
	if !labsIsOn || getg() == nil {
		writeErr(bytes)
	} else if labsIsConsole(2) {
		labsReport("runtime", text)
	} else {
		labsReport("runtime unseen", text)
		writeErr(bytes)
	}
}

var labsExitStack [32 << 10]byte

// labsExit is called by os.Exit.
func labsExit() {
	if labsIsFirst {
		LabsReport("exit", unsafe.String(&labsExitStack[0], Stack(labsExitStack[:], false)))
	}
	if faketime != 0 {
		labsFinish()
	}
}

// labsAnnounceExit is called by syscall.Exit. Bubblewrap reports the exit codes 137 and 143 as it reports signals.
func labsAnnounceExit() {
	if labsIsFirst {
		LabsReport("ends itself", "")
	}
}
