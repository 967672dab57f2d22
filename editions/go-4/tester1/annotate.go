package tester

import (
	"os"
	"strings"
)

// What solutions may call to have it shown in the course's own pictures. labs explain shows it where it happened.

// Begins a line that is a note and no output. The harness knows the text, too (go-program.ts).
const annotation = "\x01note "

func note(parts ...string) {
	text := strings.Join(parts, ": ")
	os.Stdout.WriteString(annotation + strings.ReplaceAll(text, "\n", " ") + "\n")
}

func Annotate(tag, desp, details string)                             { note(tag, desp, details) }
func AnnotatePoint(tag, desp, details string)                        { note(tag, desp, details) }
func AnnotateInterval(tag string, start int64, desp, details string) { note(tag, desp, details) }
func AnnotateContinuous(tag, desp, details string)                   { note(tag, desp, details) }
func AnnotateContinuousEnd(tag string)                               { note(tag, "end") }
func GetAnnotateTimestamp() int64                                    { return 0 }
