// Joins the package runtime in place of the folder simulation, if that does not fit the installed Go.
package runtime

func labsJoin() { LabsStop("leave", "a version of Go for which labs has no virtual clock") }

func labsMoment() (trace, event uint64) { return 0, 0 }
func labsWatchBaton()                   {}
func labsFinish()                       {}
func labsChargeCall()                   {}
func (*labsSystemCall) simulate()       {}

func LabsStartChild(isOurs bool, start func() int) int { return start() }
func LabsEndSoon()                                     {}

var LabsExamine func()

func LabsTurn()                                   {}
func LabsTick()                                   {}
func LabsCalledBack()                             {}
func LabsLimitTime(int)                           {}
func LabsElapsedMs() int64                        { return 0 }
func LabsBusyLoop() (goroutine uint64, rests int) { return 0, 0 }
func LabsBegin() bool                             { return false }
