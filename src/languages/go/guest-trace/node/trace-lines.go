package node

import "runtime"

// These files join src/languages/go/guest/native/node, in a build whose statements are marked. Nothing here takes virtual
// time, draws a number, or lets another goroutine run. src/languages/go/native/sent-notes.ts reads the reports.

// The first lines after each note are free, and a process has so many further ones.
const freeLines, furtherLinesMax = 300, 3_000_000

// The entries that are no site's.
const turn, gap = 0, 1

var (
	lineBytes                 [1 << 20]byte
	lines                     = message{bytes: lineBytes[:]}
	lastGoroutine, lastEntry  uint64
	linesOfNote, furtherLines int
	// The number of marks that the process has passed. It tells a survey's readings their place in the trace.
	marks   uint64
	isAside = (*uint32)(runtime.LabsIsAsideAt())
	// A run that is not recorded is a survey. It notes only constructors, and the calls of the tester.
	isSurvey = isVirtual && !records
)

func isTracing() bool  { return records && *isAside == 0 }
func notesCalls() bool { return (records || isSurvey) && *isAside == 0 }

// Sites tells labs the marked lines of a file.
func Sites(table string) {
	if records || isSurvey {
		runtime.LabsObserver = observeCode
		runtime.LabsReport("sites", table)
	}
}

// observeCode sends what has happened before a note.
func observeCode(event string) {
	if event == "note" {
		if lines.length > 0 || isSurvey {
			beginTurn(0, 0)
			lines.send("lines")
			lines.cut(0)
		}
		if lookAtRoots(); changes.length > 0 {
			changes.send("values")
			changes.cut(0)
		}
		lastGoroutine = 0
		linesOfNote = 0
		looks = [len(looks)]uint8{}
	}
	observe(event)
}

// Line is put before each statement, and after one that calls or waits.
func Line(site uint64) bool { return addEntry(4 * site) }

// Way is put around a condition. The further arguments are calls of Wrote.
func Way(site uint64, holds bool, _ ...bool) bool {
	if holds {
		return addEntry(4*site + 1)
	}
	return !addEntry(4*site + 2)
}

func beginTurn(goroutine uint64, label uintptr) {
	lastGoroutine = goroutine
	lastEntry = turn
	lines.number(turn)
	lines.number(goroutine)
	lines.number(uint64(label))
	lines.number(marks)
}

//go:noinline
func addEntry(entry uint64) bool {
	if *isAside != 0 {
		return true
	}
	if !records {
		marks++
		return true
	}
	if id, _, _ := runtime.LabsGoroutine(); id != lastGoroutine && lines.length < len(lineBytes)-128 {
		beginTurn(id, label())
	}
	marks++
	if linesOfNote++; linesOfNote > freeLines {
		if furtherLines++; furtherLines > furtherLinesMax || lines.length > len(lineBytes)/2 {
			entry = gap
		}
	}
	if entry != lastEntry {
		lastEntry = entry
		lines.number(entry)
	}
	return true
}

// Enter and Leave are Note for the functions of services, clerks and workers.
//
//go:noinline
func Enter(kind string, values ...interface{}) {
	if notesCalls() {
		runtime.LabsOnSystemStack(func() {
			record(kind, values)
			setLabel(notesSent)
		})
	}
}

//go:noinline
func Leave(kind string, results ...interface{}) {
	if kind == "construct" && len(results) > 0 && notesCalls() {
		announce(valueIn(&results[0]).content())
		results = nil
	}
	Enter("return", results...)
}
