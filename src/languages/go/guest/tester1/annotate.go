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

func AnnotatePointColor(tag, desp, details, _ string)                    { note(tag, desp, details) }
func AnnotateIntervalColor(tag string, _ int64, desp, details, _ string) { note(tag, desp, details) }
func AnnotateContinuousColor(tag, desp, details, _ string)               { note(tag, desp, details) }
func AnnotateInfo(desp, details string)                                  { note(desp, details) }
func AnnotateInfoInterval(_ int64, desp, details string)                 { note(desp, details) }
func PostAnnotatorInfoInterval(_ int64, desp, details string)            { note(desp, details) }
func AnnotateCheckerBegin(details string)                                { note(details) }
func AnnotateCheckerSuccess(desp, details string)                        { note(desp, details) }
func AnnotateCheckerFailure(desp, details string)                        { note(desp, details) }
func AnnotateCheckerNeutral(desp, details string)                        { note(desp, details) }
func AnnotateCheckerFailureBeforeExit(desp, details string)              { note(desp, details) }
func GetAnnotatorTimestamp() int64                                       { return 0 }

// Notes have no colours here.
const COLOR_INFO, COLOR_NEUTRAL, COLOR_SUCCESS, COLOR_FAILURE, COLOR_FAULT, COLOR_USER = "white", "orange", "green", "red", "blue", "yellow"

const TAG_CHECKER, TAG_PARTITION, TAG_INFO = "checker", "failure", "info"
