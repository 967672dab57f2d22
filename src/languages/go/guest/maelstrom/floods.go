package node

import "bytes"

const (
	// So many lines of one step are not looked at: nearly every step has fewer.
	freeLines = 500
	// A goroutine that sends one message so often within a step never waits for the answer.
	repeatsMax = 1000
)

type repeat struct {
	goroutine uint64
	// The text of the message around its number.
	before, after string
}

// floods finds a loop that sends without a pause. Sending never blocks, so such a run would take hours.
type floods struct {
	// The lines of this step.
	lines   int
	repeats map[repeat]int
}

func (f *floods) count(line []byte) {
	if f.lines++; f.lines <= freeLines {
		return
	}
	if f.repeats == nil {
		f.repeats = map[repeat]int{}
	}
	before, after, _ := bytes.Cut(line, []byte(`"msg_id":`))
	key := repeat{goroutine(), string(before), string(bytes.TrimLeft(after, " 0123456789"))}
	if f.repeats[key]++; f.repeats[key] > repeatsMax {
		panic("a loop without a pause sends one message by the thousand: put time.Sleep into it, and give each try a new context")
	}
}
