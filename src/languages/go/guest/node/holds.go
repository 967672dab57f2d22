package node

import (
	"runtime"
	"strconv"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

// In a run with holds, a goroutine that has no lock can be held at a site: a statement that src/languages/go/guest/prepare/holds.go
// has marked. The holds are drawn (hold-draws.go, overtaking.go) or listed by the host (hold-list.go). A list of the
// drawn holds gives the same run, so both ways take the same memory: the moment of a garbage collection is a part of a run.

// A hold of 0 ms lasts until the other goroutines wait.
type hold struct {
	ms int64
	// The hold ends earlier when a message has arrived.
	untilMessage bool
}

// A node's incarnation has at most so many holds.
const holdsMax = 2000

// Begins a line of the console that tells of a hold (src/languages/go/wasm/console-line.ts).
const holdMark = "\x01hold "

type holder struct {
	draws holdDraws
	list  holdList
	count int
	// The only holds that are drawn are those of overtaking.go.
	onlyOvertakes bool
	// The locks that goroutines have now.
	locks     [128]ownedLock
	lockCount int
	// By the number of the goroutine. A goroutine that loses its slot to another one forgets its last site.
	walkers [512]walker
	// The number of times that each site was passed in the millisecond of its last passing.
	sites siteTable
	// The holds that a message ends.
	listeners     [64]chan struct{}
	listenerCount int
	line          [1024]byte
}

type ownedLock struct {
	lock      *sync.Mutex
	goroutine uint64
}

type walker struct {
	goroutine uint64
	lastSite  string
	// The goroutine asks for term and role, and the tests count on an answer of this moment.
	isExempt bool
}

var (
	holds     *holder
	isHolding bool
	// The hook that sync had before.
	otherLockHook func(lock *sync.Mutex, step int)
)

// planHolds takes the plan of the node that boots next, or goes on alone next. seed 0: the holds are those of the list.
func planHolds(seed int, onlyOvertakes bool, list []byte) {
	holds = new(holder)
	holds.onlyOvertakes = onlyOvertakes
	holds.draws.begin(uint64(seed))
	holds.list.read(list)
}

func beginHolds() {
	if holds != nil {
		isHolding, otherLockHook, sync.LabsLock = true, sync.LabsLock, trackLock
	}
}

// At is put before every statement that is a site.
func At(site string) {
	if isHolding {
		holds.pass(site)
	}
	if StartsLate {
		mayStartLate()
	}
}

func (h *holder) pass(site string) {
	self := goroutine()
	w := h.walker(self)
	if self == sampler || w.isExempt || h.count == holdsMax || h.hasLock(self) {
		return
	}
	from := w.lastSite
	w.lastSite = site
	passings := h.sites.at("", site)
	if passings.lastMs != box.now {
		passings.lastMs, passings.count = box.now, 0
	}
	skipped := passings.count
	passings.count++
	if next, ok := h.choose(from, site, skipped); ok {
		h.count++
		// A hold must order nothing for the race detector.
		Mute()
		h.tell(from, site, skipped, next)
		h.wait(next)
		Unmute()
	}
}

func (h *holder) choose(from, site string, skipped int64) (hold, bool) {
	if h.onlyOvertakes {
		return hold{}, h.draws.isOvertaken(from, site)
	}
	if h.draws.state != 0 {
		return h.draws.next(from, site)
	}
	next, isOnce, ok := h.list.next(site, skipped)
	return next, ok && (isOnce || h.draws.pay(next.ms, 0))
}

func (h *holder) wait(next hold) {
	if next.untilMessage && h.listenerCount < len(h.listeners) {
		message, timer := make(chan struct{}, 1), time.NewTimer(time.Duration(next.ms)*time.Millisecond)
		h.listeners[h.listenerCount] = message
		h.listenerCount++
		select {
		case <-message:
			timer.Stop()
		case <-timer.C:
		}
	} else {
		time.Sleep(time.Duration(next.ms) * time.Millisecond)
	}
	runtime.Gosched()
}

// endHoldsAtMessage is called when a request, a reply or a call has arrived.
func endHoldsAtMessage() {
	if !isHolding {
		return
	}
	for _, message := range holds.listeners[:holds.listenerCount] {
		message <- struct{}{}
	}
	holds.listenerCount = 0
}

// beginWalk is called by the goroutine that serves a task.
func beginWalk(t task) {
	if StartsLate && t.isRPC {
		handler, handlerStep = goroutine(), stepCount
	}
	if isHolding {
		holds.walker(goroutine()).isExempt = !t.isRPC && t.method == "getState"
	}
}

func (h *holder) walker(self uint64) *walker {
	w := &h.walkers[self%uint64(len(h.walkers))]
	if w.goroutine != self {
		*w = walker{goroutine: self}
	}
	return w
}

// tell writes to the console, so that line numbers stay out of the trace.
func (h *holder) tell(from, site string, skipped int64, next hold) {
	line := append(h.line[:0], holdMark...)
	until := int64(0)
	if next.untilMessage {
		until = 1
	}
	for _, number := range [...]int64{box.now, skipped, next.ms, until, int64(goroutine())} {
		line = append(strconv.AppendInt(line, number, 10), '\t')
	}
	var pcs [1]uintptr
	runtime.Callers(4, pcs[:])
	for _, text := range [...]string{site, from, runtime.FuncForPC(pcs[0] - 1).Name()} {
		line = append(append(line, text...), '\t')
	}
	syscall.Write(2, line)
}

func (h *holder) hasLock(self uint64) bool {
	for _, owned := range h.locks[:h.lockCount] {
		if owned.goroutine == self {
			return true
		}
	}
	return false
}

func trackLock(lock *sync.Mutex, step int) {
	h, self := holds, goroutine()
	if step == hasLock && h.lockCount < len(h.locks) {
		h.locks[h.lockCount] = ownedLock{lock, self}
		h.lockCount++
	} else if step == freesLock {
		// Another goroutine may free a lock, and several may have one for reading.
		found := -1
		for i, owned := range h.locks[:h.lockCount] {
			if owned.lock == lock && (found < 0 || owned.goroutine == self) {
				found = i
			}
		}
		if found >= 0 {
			h.lockCount--
			h.locks[found] = h.locks[h.lockCount]
		}
	}
	if otherLockHook != nil {
		otherLockHook(lock, step)
	}
}

// A siteTable has an entry for each pair of sites. Sites are constants, so their addresses tell them apart. Pairs that find
// no room share an entry.
type siteTable struct {
	entries [2048]siteEntry
	used    int
	shared  siteEntry
}

type siteEntry struct {
	from, site    uintptr
	lastMs, count int64
	gapState
}

func (t *siteTable) at(from, site string) *siteEntry {
	a, b := addressOf(from), addressOf(site)
	for i := mix(uint64(a)<<32 ^ uint64(b)); ; i++ {
		e := &t.entries[i%uint64(len(t.entries))]
		switch {
		case e.from == a && e.site == b:
			return e
		case e.site != 0:
		case t.used == len(t.entries)/2:
			return &t.shared
		default:
			t.used++
			e.from, e.site = a, b
			return e
		}
	}
}

func addressOf(text string) uintptr {
	if text == "" {
		return 0
	}
	return *(*uintptr)(unsafe.Pointer(&text))
}
