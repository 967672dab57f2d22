// Joins the package runtime of plain Go, in place of the folder simulation.
package runtime

func labsJoin() { LabsStop("leave", "a version of Go for which labs has no virtual clock") }

func labsMoment() (trace, event uint64) { return 0, 0 }
func labsWatchBaton()                   {}
func labsFinish()                       {}
func labsChargeCall()                   {}
func (*labsSystemCall) simulate()       {}

func LabsStartChild(isOurs bool, start func() int) int { return start() }
func LabsEndSoon()                                     {}
