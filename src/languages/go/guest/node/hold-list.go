package node

// A holdList has the holds of a variation (src/harness/holds.ts), in the order of time.
type holdList struct {
	items [holdsMax]listedHold
	// The items before first are done.
	first, count int
}

type listedHold struct {
	hold
	// The hash of the site.
	site uint64
	// A hold is taken once: after so many passings from a time on. skip -1: it is taken at every passing.
	fromMs, skip int64
	isDone       bool
}

// read takes lines of four numbers and a site, with tabs between them (src/languages/go/wasm/hold-plan.ts).
func (l *holdList) read(text []byte) {
	for ; len(text) > 0 && l.count < len(l.items); l.count++ {
		var numbers [4]int64
		for i := range numbers {
			for ; text[0] != '\t'; text = text[1:] {
				numbers[i] = 10*numbers[i] + int64(text[0]-'0')
			}
			text = text[1:]
		}
		item := &l.items[l.count]
		item.fromMs, item.skip, item.ms, item.untilMessage = numbers[0], numbers[1]-1, numbers[2], numbers[3] == 1
		for ; text[0] != '\n'; text = text[1:] {
			item.site = hashed(item.site, text[0])
		}
		text = text[1:]
	}
}

func hashed(hash uint64, next byte) uint64 { return (hash ^ uint64(next)) * 0x100000001b3 }

// next finds the hold of a passing. skipped: the number of the site's earlier passings in this millisecond.
func (l *holdList) next(site string, skipped int64) (found hold, isOnce, ok bool) {
	hash := uint64(0)
	for i := 0; i < len(site); i++ {
		hash = hashed(hash, site[i])
	}
	for l.first < l.count && l.items[l.first].isDone {
		l.first++
	}
	for i := l.first; i < l.count && l.items[i].fromMs <= box.now; i++ {
		item := &l.items[i]
		if item.site == hash && !item.isDone && (item.fromMs < box.now || item.skip <= skipped) {
			item.isDone = item.skip >= 0
			return item.hold, item.isDone, true
		}
	}
	return hold{}, false, false
}
