package node

import (
	"math"
	"runtime"
	"sync"
	"unsafe"
)

// In a run with holds, a goroutine can be held at a site: a statement that src/languages/go/guest/prepare/holds.go has marked. Choosing
// and reporting a hold takes no memory, so a run with only the first holds is the same run up to the next one.

// The kinds of plans. src/languages/go/native/hold-plan.ts describes them.
const (
	noHolds = iota
	drawnPauses
	drawnShortPauses
	drawnYields
	listedPassings
	onePause
	oneTimeSkip
	onePauseLongerSleeps
)

const (
	// A loop that polls would otherwise spend the run on switching goroutines.
	yieldsPerMsMax = 32
	// Depending on the seed, one in 2, 4 or 8 passings yields.
	yieldRates = 3
	// With such turns and no ambushes, a leader and a follower together delay a heartbeat by less than 50 ms.
	shortPauseDivisor = 2
)

var (
	plan      = runtime.LabsPlannedHolds()
	draws     holdDraws
	isHolding bool
	// The goroutines in AwaitPauses.
	awaiting int
)

// holdReport is read by hold-plan.ts.
type holdReport struct {
	passing, goroutine uint32
	ms                 uint16
	// The site and the goroutine's previous one, with a line break between them.
	sites [1024]byte
}

func beginHolds() {
	if !isVirtual || plan.Kind == noHolds {
		return
	}
	isHolding = true
	draws.begin(mix(plan.Seed + uint64(runtime.LabsPid())))
	if plan.Kind == drawnShortPauses {
		draws.nextAmbushMs = math.MaxInt64
	}
	sync.LabsLock = countLock
}

func countLock(lock *sync.Mutex, step int) {
	if walker := runtime.LabsOwnWalker(); step == hasLock {
		walker.Locks++
	} else if step == freesLock && walker.Locks > 0 {
		walker.Locks--
	}
	if runtime.LabsNotesPlaces() {
		noteLock(lock, step)
	}
}

// At is put before every statement that is a site.
func At(site string) {
	runtime.LabsPassSite()
	if isHolding {
		passSite(site)
	}
}

func passSite(site string) {
	mayYield, maySleep := runtime.LabsMayHold()
	counts := runtime.LabsCountedHolds()
	if !mayYield || counts.Holds >= plan.HoldsMax || !isInHeldFile(site) {
		return
	}
	counts.Passings++
	walker := runtime.LabsOwnWalker()
	from := walker.LastSite
	walker.LastSite = site
	ms, isHeld := chooseHold(from, site, walker.Locks > 0)
	if !isHeld {
		return
	}
	counts.Holds++
	if !maySleep {
		ms = 0
	}
	if ms > 0 && box.now+ms > counts.UntilMs {
		counts.UntilMs = box.now + ms
	}
	if plan.IsReported {
		runtime.LabsOnSystemStack(func() { reportHold(walker, from, ms) })
	}
	if plan.Kind == oneTimeSkip {
		runtime.LabsSkipTime(ms * 1e6)
	} else if plan.Kind != listedPassings {
		runtime.LabsHold(ms * 1e6)
	}
}

// Sleeps and Slept are put around every sleep in a file of tests.
func Sleeps() {
	if plan.Kind == onePauseLongerSleeps {
		runtime.LabsOwnWalker().SleptAtMs = nowMs()
	}
}

func Slept() {
	if plan.Kind != onePauseLongerSleeps {
		return
	}
	if _, maySleep := runtime.LabsMayHold(); maySleep && runtime.LabsOwnWalker().SleptAtMs < runtime.LabsCountedHolds().UntilMs {
		runtime.LabsHold(int64(plan.Ms) * 1e6)
	}
}

// AwaitPauses returns when all pauses have ended, and their goroutines have gone on. No further one is drawn meanwhile.
func AwaitPauses() {
	// Times are rounded down, and timers are a little late.
	const marginMs = 2
	if !isHolding {
		return
	}
	untilMs := runtime.LabsCountedHolds().UntilMs
	if _, maySleep := runtime.LabsMayHold(); maySleep && untilMs > 0 && nowMs() < untilMs+marginMs {
		awaiting++
		runtime.LabsHold((untilMs + marginMs - nowMs()) * 1e6)
		awaiting--
	}
}

func chooseHold(from, site string, isLocked bool) (ms int64, isHeld bool) {
	box.now = nowMs()
	switch plan.Kind {
	case drawnPauses, drawnShortPauses:
		// A pause with a lock would only stop the whole server.
		if isLocked || awaiting > 0 {
			return 0, false
		}
		next, isHeld := draws.next(from, site)
		if plan.Kind == drawnShortPauses {
			next.ms /= shortPauseDivisor
		}
		return next.ms, isHeld
	case drawnYields:
		return 0, drawYield(draws.gaps.at(from, site))
	case listedPassings:
		return 0, hashOfText(site) == plan.Target
	}
	return int64(plan.Ms), runtime.LabsCountedHolds().Passings == plan.Target
}

func drawYield(gap *siteEntry) bool {
	if gap.lastMs != box.now {
		gap.lastMs = box.now
		gap.count = 0
	}
	gap.count++
	return gap.count <= yieldsPerMsMax && draws.below(2<<(plan.Seed%yieldRates)) == 0
}

func isInHeldFile(site string) bool {
	if plan.HoldsAllFiles {
		return true
	}
	colon := len(site) - 1
	for site[colon] != ':' {
		colon--
	}
	file := hashOfText(site[:colon])
	for _, held := range plan.Files[:plan.FileCount] {
		if held == file {
			return true
		}
	}
	return false
}

var lastHold holdReport

func reportHold(walker *runtime.LabsWalker, from string, ms int64) {
	lastHold.passing = runtime.LabsCountedHolds().Passings
	lastHold.ms = uint16(ms)
	lastHold.goroutine = uint32(walker.Goroutine)
	length := 0
	for _, text := range [...]string{walker.LastSite, "\n", from} {
		length += copy(lastHold.sites[length:], text)
	}
	bytes := (*[unsafe.Sizeof(lastHold)]byte)(unsafe.Pointer(&lastHold))[:int(unsafe.Offsetof(lastHold.sites))+length]
	runtime.LabsReport("hold", *(*string)(unsafe.Pointer(&bytes)))
}
