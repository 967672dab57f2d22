package node

// A gap is the way of a goroutine from one site to the next, such as from the return of GetState to a Lock. Harm needs
// something else to happen in a gap. Two kinds of holds look for that:
//
//   - Turns. Every gap gets a short hold now and then, however rarely it is passed. Replies fall into it.
//   - Ambushes. A gap that has been quiet means news, such as a timeout or a request at a leader. The goroutine with the
//     news waits, while others run into gaps and wait there, too. Then the news goes first, so a change of term falls
//     into their gaps; and the messages of that time have fallen into its own.
//
// Both kinds have a budget, so that a correct program meets its deadlines.
//
// See Burckhardt et al. 2010, A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs (PCT), and Li et al.
// 2019, Efficient Scalable Thread-Safety-Violation Detection (TSVD).

const (
	// Turns last up to ten round trips.
	turnMsMax = 32
	// A gap waits up to so long for its next turn.
	turnEveryMs = 200
	// A node earns 1 ms of turns in so many ms, and saves up to creditMsMax. Turns at the same time count once.
	msPerCreditMs = 3
	creditMsMax   = 48
	// An ambush can outlast the time between two heartbeats. The next one waits restPerAmbushMs times as long.
	ambushMsMax     = 128
	restPerAmbushMs = 4
	// A gap is quiet after quietMs. After pauseMs it is quiet if it was passed much more often before.
	quietMs = 1000
	pauseMs = 250
)

type holdDraws struct {
	// Of SplitMix64; 0: nothing is drawn.
	state uint64
	gaps  siteTable
	// The time at which the credit for turns is full again, and the end of the last turn.
	fullAtMs, heldUntilMs int64
	// The end of the last ambush, and the earliest beginning of the next.
	ambushEndMs, nextAmbushMs int64
}

type gapState struct {
	// The time between the last two passings.
	intervalMs        int64
	turns, nextTurnMs int64
	// The end of the last ambush that the gap was passed in, and the time until which it held goroutines then.
	ambushEndMs, releaseMs int64
}

func (d *holdDraws) begin(seed uint64) { d.state = seed }

// below draws a number from 0 to count - 1.
func (d *holdDraws) below(count int64) int64 {
	d.state += 0x9e3779b97f4a7c15
	return int64(mix(d.state) % uint64(count))
}

// upTo draws a time of at least a sixteenth of the most, which is as likely to be short as long.
func (d *holdDraws) upTo(mostMs int64) int64 {
	half := mostMs >> uint(1+d.below(4))
	return half + 1 + d.below(half)
}

func (d *holdDraws) next(from, site string) (hold, bool) {
	gap := d.gaps.at(from, site)
	silenceMs := box.now - gap.lastMs
	isQuiet := gap.count == 0 || silenceMs > quietMs || silenceMs > pauseMs && silenceMs > 3*gap.intervalMs
	if silenceMs > 0 {
		gap.intervalMs = silenceMs
	}
	gap.lastMs = box.now
	gap.count++
	switch {
	case box.now <= d.ambushEndMs+2 && d.ambushEndMs > 0:
		return d.inAmbush(gap, isQuiet)
	case isQuiet && box.now >= d.nextAmbushMs && d.below(3) == 0:
		ms := d.upTo(ambushMsMax)
		d.ambushEndMs = box.now + ms
		d.nextAmbushMs = d.ambushEndMs + restPerAmbushMs*ms
		gap.ambushEndMs, gap.releaseMs = d.ambushEndMs, d.ambushEndMs+d.below(2)
		return hold{ms: gap.releaseMs - box.now}, true
	case box.now >= gap.nextTurnMs && d.below(2) == 0:
		return d.turn(gap, isQuiet)
	}
	return hold{}, false
}

// inAmbush decides once for each gap whether it holds the goroutines that come to it.
func (d *holdDraws) inAmbush(gap *siteEntry, isQuiet bool) (hold, bool) {
	if box.now >= d.ambushEndMs {
		return hold{}, false
	}
	if gap.ambushEndMs != d.ambushEndMs {
		gap.ambushEndMs, gap.releaseMs = d.ambushEndMs, 0
		if isQuiet && d.below(2) == 0 {
			gap.releaseMs = d.ambushEndMs + d.below(2)
		} else if !isQuiet && d.below(3) == 0 {
			gap.releaseMs = d.ambushEndMs + 2
		}
	}
	return hold{ms: gap.releaseMs - box.now}, gap.releaseMs > 0
}

func (d *holdDraws) turn(gap *siteEntry, isQuiet bool) (hold, bool) {
	next := hold{}
	if isQuiet {
		// The gap may not be passed again, and a timer needs longer than a reply to fall into it.
		next.ms = turnMsMax - d.below(turnMsMax/2)
	} else if kind := d.below(4); kind > 0 {
		next = hold{ms: d.upTo(turnMsMax), untilMessage: kind == 1}
	}
	// A gap that has had many turns leaves credit for the others.
	reserveMs := 2 * gap.turns
	if reserveMs > creditMsMax-turnMsMax {
		reserveMs = creditMsMax - turnMsMax
	}
	gap.nextTurnMs = box.now + d.upTo(turnEveryMs)
	if !d.pay(next.ms, reserveMs) {
		return hold{}, false
	}
	gap.turns++
	gap.nextTurnMs += turnEveryMs / 2
	return next, true
}

// pay takes the time of a turn from the credit, unless less than the reserve would be left.
func (d *holdDraws) pay(ms, reserveMs int64) bool {
	if d.heldUntilMs < box.now {
		d.heldUntilMs = box.now
	}
	if d.fullAtMs < box.now {
		d.fullAtMs = box.now
	}
	costMs := box.now + ms - d.heldUntilMs
	if costMs <= 0 {
		return true
	}
	// A listed hold may be longer than all credit. It is taken when the credit is full.
	if d.fullAtMs > box.now && (d.fullAtMs-box.now)/msPerCreditMs+costMs+reserveMs > creditMsMax {
		return false
	}
	d.heldUntilMs += costMs
	d.fullAtMs += msPerCreditMs * costMs
	return true
}

// mix is the output function of SplitMix64 (Steele, Lea & Flood 2014).
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
