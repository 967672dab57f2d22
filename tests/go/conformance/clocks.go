package conformance

import (
	"context"
	"fmt"
	"time"
)

const ms = time.Millisecond

// Clocks tells what a program observes of time. No observation depends on how busy the machine is.
func Clocks(say func(name string, value interface{})) {
	first := time.Now()
	_ = fmt.Sprint(first)
	say("since-is-zero", time.Since(first) == 0)
	say("second-reading-is-later", time.Now().After(first))
	say("second-unixnano-is-larger", time.Now().UnixNano() > first.UnixNano())

	overshoots := func(name string, wait func(time.Duration)) {
		for _, length := range []time.Duration{10, 1500 * time.Microsecond, 5 * ms} {
			began := time.Now()
			wait(length)
			say(fmt.Sprintf("%s-of-%d-ns-overshoots", name, length), time.Since(began) > length)
			say(fmt.Sprintf("%s-of-%d-ns-in-unixnano", name, length), time.Now().UnixNano()-began.UnixNano() > int64(length))
		}
	}
	overshoots("sleep", time.Sleep)
	overshoots("timer", func(length time.Duration) { <-time.After(length) })
	overshoots("context", func(length time.Duration) {
		ctx, cancel := context.WithTimeout(context.Background(), length)
		defer cancel()
		<-ctx.Done()
	})

	ticker, last := time.NewTicker(2*ms), time.Now()
	gaps, nanoseconds, microseconds := map[time.Duration]bool{}, map[int64]bool{}, map[int64]bool{}
	for i := 0; i < 30; i++ {
		<-ticker.C
		now := time.Now()
		gaps[now.Sub(last)], nanoseconds[now.UnixNano()%199], microseconds[now.UnixMicro()%200] = true, true, true
		last = now
	}
	ticker.Stop()
	say("gaps-between-ticks-vary", len(gaps) > 3)
	say("nanoseconds-vary", len(nanoseconds) > 3)
	say("microseconds-vary", len(microseconds) > 3)

	timer := time.NewTimer(ms)
	say("timer-channel-capacity", cap(timer.C))
	<-timer.C
	say("stop-of-expired-timer", timer.Stop())
	timer.Reset(time.Hour)
	say("stop-of-running-timer", timer.Stop())

	fired := make(chan bool)
	timer = time.AfterFunc(ms, func() { fired <- true })
	<-fired
	say("reset-of-fired-function", timer.Reset(ms))
	say("function-fires-again", <-fired)
}
