package node

import (
	"os"
	"sync"
	"time"
)

// The loops, locks and clock readings of a probe's expression take no virtual time (tick.go).
func init() {
	counters := [...]*int{
		&spentNs, &ticks, &batch, &turnsLeft, &paidPolls, &runtimePolls, &sync.LabsPolls, &time.LabsPolls, &os.LabsPolls,
	}
	var (
		kept      [len(counters)]int
		hadPolled bool
		contend   func()
	)
	keepers = append(keepers, func(isBefore bool) {
		if isBefore {
			for i, counter := range counters {
				kept[i] = *counter
			}
			hadPolled, contend, sync.LabsContend, spentNs = hasPolled, sync.LabsContend, nil, 0
			return
		}
		for i, counter := range counters {
			*counter = kept[i]
		}
		hasPolled, sync.LabsContend = hadPolled, contend
	})
}
