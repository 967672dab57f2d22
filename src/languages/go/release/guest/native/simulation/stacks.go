package runtime

// Stacks for the record of a run (src/languages/go/guest/native/node/stacks.go). Unlike Stack, these functions neither stop the world nor
// allocate, so the run stays the same. They must be called on the system stack.

// LabsOwnStack prints the stack of the goroutine that runs, and returns the length of the text.
func LabsOwnStack(text []byte) int { return labsPrintStack(getg().m.curg, text) }

// LabsGoroutineCount includes goroutines that have ended.
func LabsGoroutineCount() int { return len(allgs) }

// LabsStackAt prints the stack of a goroutine of the program that waits or could run. For any other one the length is 0.
func LabsStackAt(index int, text []byte) (length int, id uint64, label uintptr) {
	gp := allgs[index]
	if status := readgstatus(gp); status != _Gwaiting && status != _Grunnable || isSystemGoroutine(gp, false) {
		return 0, 0, 0
	}
	return labsPrintStack(gp, text), gp.goid, uintptr(gp.labels)
}

func labsPrintStack(gp *g, text []byte) int {
	const savedRegister = ^uintptr(0)
	g0 := getg()
	// As in Stack, GOTRACEBACK must not add the runtime's own frames.
	level := g0.m.traceback
	g0.m.traceback = 1
	g0.writebuf = text[:0:len(text)]
	goroutineheader(gp)
	traceback(savedRegister, savedRegister, 0, gp)
	length := len(g0.writebuf)
	g0.writebuf = nil
	g0.m.traceback = level
	return length
}
