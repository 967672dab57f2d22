package node

// Both machines draw their holds with src/languages/go/guest/node/hold-draws.go. This file has what that one expects of a machine.

// The time of the current passing, in milliseconds.
var box struct{ now int64 }

type hold struct {
	ms int64
	// Ignored here, because the tester's network does not tell us of its messages.
	untilMessage bool
}

// A siteTable has an entry for each pair of sites. Pairs that find no room share an entry.
type siteTable struct {
	entries [4096]siteEntry
	used    int
	shared  siteEntry
}

type siteEntry struct {
	pair          uint64
	lastMs, count int64
	gapState
}

func (t *siteTable) at(from, site string) *siteEntry {
	pair := uint64(hashOfText(from))<<32 | uint64(hashOfText(site))
	for i := mix(pair); ; i++ {
		entry := &t.entries[i%uint64(len(t.entries))]
		switch {
		case entry.pair == pair:
			return entry
		case entry.pair != 0:
		case t.used == len(t.entries)/2:
			return &t.shared
		default:
			t.used++
			entry.pair = pair
			return entry
		}
	}
}

// hashOfText is FNV-1a.
func hashOfText(text string) uint32 {
	hash := uint32(0x811c9dc5)
	for i := 0; i < len(text); i++ {
		hash = (hash ^ uint32(text[i])) * 0x01000193
	}
	return hash
}
