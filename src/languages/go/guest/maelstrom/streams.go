// Joins the package node in a standalone program: one that reads messages from its standard input and writes messages to
// its standard output, one on each line. The file's name sorts after node.go, so its init runs when the node has booted,
// and before any package of the submission.
package node

import (
	"bytes"
	"log"
	"os"
	"strconv"
	"syscall"
	"syscall/js"
	_ "unsafe"
)

// The descriptor of standard output (OUTPUT_FD in the host). Text that is written to 1 and 2 goes to the log.
const outputFD = 99

type streams struct {
	node *Node
	// The bytes that the program has not read yet.
	input bytes.Buffer
	// A reader waits here for more of them.
	more chan struct{}
	// The beginning of a line that has no end yet.
	output bytes.Buffer
	floods floods
	// The place in this step's effects of the notice that a line has no end; 0: there is none.
	noticeEnd int
	// The number of messages that the node has got.
	messages int
}

// An effect that tells the router of a line without an end. It is taken back if the end follows at once.
const unendedNotice = "Ounended\tnull"

// Size of the stack with which a goroutine begins.
//
//go:linkname startingStackBytes runtime.startingStackSize
var startingStackBytes uint32

func init() {
	// Most programs start a goroutine for each message. To read JSON, its stack of 2 KiB would be copied twice.
	startingStackBytes = 8 << 10
	n, _ := First()
	s := &streams{node: n, more: make(chan struct{}, 1)}
	syscall.LabsInput, syscall.LabsOutput = s.read, s.write
	syscall.LabsProcessID = 100 + n.ID()
	os.Stdout = os.NewFile(outputFD, "/dev/stdout")
	js.LabsEvent = s.handle
	// Maelstrom's library logs every message twice. The simulator shows the time of each line itself.
	log.SetFlags(0)
	log.SetOutput(standardError{})
}

// standardError writes without the locks and checks of a file.
type standardError struct{}

func (standardError) Write(b []byte) (int, error) { return syscall.Write(2, b) }

// handle puts a message into the input. That never blocks, so it needs no goroutine, as the RPCs of the labs do.
func (s *streams) handle() bool {
	s.floods, s.noticeEnd = floods{}, 0
	kind, line := box.kind, in[box.c:box.c+box.d]
	if kind != eventRPC && kind != eventCall {
		return handleMuted()
	}
	signal(mute)
	// The event of a timer only begins a step.
	box.kind = eventTimer
	handle()
	endHoldsAtMessage()
	code := byte('R')
	if kind == eventCall {
		code, line = 'V', lineIn(line)
	}
	// Maelstrom gives each message a number of its own, in front of the other fields. There are at most 100 nodes.
	var digits [20]byte
	s.input.WriteString(`{"id":`)
	s.input.Write(strconv.AppendInt(digits[:0], int64(100*s.messages+s.node.ID()), 10))
	s.input.WriteByte(',')
	s.input.Write(line[bytes.IndexByte(line, '{')+1:])
	s.messages++
	s.input.WriteByte('\n')
	select {
	case s.more <- struct{}{}:
	default:
	}
	s.node.effect(code).number(int(box.a), '\t').text("null", '\n')
	signal(unmute)
	return true
}

// lineIn reads the one argument of a call: a message, or its line as a text.
func lineIn(args []byte) []byte {
	if args[1] == '"' {
		return []byte(Values(string(args))[0].(string))
	}
	return args[1 : len(args)-1]
}

func (s *streams) read(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	for s.input.Len() == 0 {
		<-s.more
	}
	// As for Go's own detector, every write to a file happens before the reads that follow.
	signal(fromNetwork)
	return s.input.Read(b)
}

func (s *streams) write(b []byte) (int, error) {
	signal(listen)
	for rest := b; ; {
		end := bytes.IndexByte(rest, '\n')
		if end < 0 {
			if len(rest) > 0 && s.output.Len() == 0 {
				s.noticeEnd = len(s.node.text(unendedNotice, '\n').out)
			}
			s.output.Write(rest)
			return len(b), nil
		}
		if s.noticeEnd > 0 && s.noticeEnd == len(s.node.out) {
			s.node.out = s.node.out[:s.noticeEnd-len(unendedNotice)-1]
		}
		s.noticeEnd = 0
		line := rest[:end]
		if s.output.Len() > 0 {
			s.output.Write(line)
			line = s.output.Bytes()
			s.output.Reset()
		}
		s.floods.count(line)
		s.node.effect('O').text("line", '\t')
		s.node.out = appendQuoted(s.node.out, line)
		s.node.text("", '\n')
		rest = rest[end+1:]
	}
}

// appendQuoted adds what Quote makes of a line. For a line in plain ASCII it needs no memory of its own.
func appendQuoted(out, line []byte) []byte {
	start := len(out)
	out = append(out, '"')
	for _, c := range line {
		if c < ' ' || c > '~' {
			return append(out[:start], Quote(string(line))...)
		}
		if c == '"' || c == '\\' {
			out = append(out, '\\')
		}
		out = append(out, c)
	}
	return append(out, '"')
}
