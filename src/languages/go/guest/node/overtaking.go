package node

import _ "unsafe" // go:linkname needs it.

// In plain Go, a goroutine that wakes another one nearly always goes on first, but on a busy machine the other one may
// overtake it. The tests that look for such races draw a hold of 0 ms at the waker's next site. No time passes for that,
// so all their deadlines apply.

const (
	// A gap that is passed this often has had its chances, and leaves most of the node's holds to others.
	overtakingsAtFirst = 32
	overtakesOneIn     = 2
	// The same for a gap after those passings.
	overtakesLaterOneIn = 32
)

// The goroutine that has last woken or started another one, by whatever means.
//
//go:linkname waker runtime.labsWaker
var waker uint64

// isOvertaken decides once for each wake-up whether the goroutine that asks lets the others go first.
func (d *holdDraws) isOvertaken(from, site string) bool {
	if waker != goroutine() {
		return false
	}
	waker = 0
	gap := d.gaps.at(from, site)
	if gap.count++; gap.count > overtakingsAtFirst {
		return d.below(overtakesLaterOneIn) == 0
	}
	return d.below(overtakesOneIn) == 0
}
