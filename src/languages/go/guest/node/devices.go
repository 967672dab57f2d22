package node

import (
	"strings"
	"syscall"
)

// NowMs is the virtual time at which this step began. Unlike a reading of the clock, it changes nothing.
func NowMs() int64 { return box.now }

// Request asks a device of the machine for something, and waits for the answer. Both are JSON; false: it has failed.
func Request(operation, args string) (string, bool) {
	signal(toTester)
	id, answers := askDevice()
	requestWith(id, operation, args)
	answer := <-answers
	signal(fromTester)
	return answer.value, answer.ok
}

// Notify is a request without an answer.
func Notify(operation, args string) { requestWith(0, operation, args) }

func requestWith(id int, operation, args string) {
	current.effect('F').number(id, '\t').text(operation, '\t').text(args, '\n')
}

// Errors get the texts that they have on Linux. Most differ only in their capital letter. The file's name sorts before
// node.go, so this happens once for all nodes.
func init() {
	texts := syscall.LabsErrorTexts()
	for number, text := range texts {
		if text != "" {
			texts[number] = strings.ToLower(text[:1]) + text[1:]
		}
	}
	texts[syscall.EBADF], texts[syscall.EIO] = "bad file descriptor", "input/output error"
	texts[syscall.ELOOP] = "too many levels of symbolic links"
}
