// Joins the package testing, beside the patch that both machines share (src/languages/go/release/patches/testing-patch.ts).
package testing

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
)

// labsAnswer has the methods of js.Value that the patch uses.
type labsAnswer string

func (a labsAnswer) Truthy() bool   { return a != "" }
func (a labsAnswer) String() string { return string(a) }

func labsReport(kind string, words ...interface{}) labsAnswer {
	// The tests that another process runs are not those of the run.
	if !runtime.LabsIsFirst() {
		if kind == "output" {
			fmt.Fprint(os.Stdout, words[0])
		}
		return ""
	}
	text := fmt.Sprint(words...)
	if kind == "log" || kind == "error" {
		text = fmt.Sprint(words[1], "\n", words[2], "\n", words[0])
	}
	runtime.LabsReport(kind, text)
	switch {
	case kind == "start" && runtime.LabsIsJudged():
		return labsPinned()
	case kind == "fail":
		if runtime.LabsIsJudged() {
			labsEndSoon()
		}
		return "stack"
	}
	return ""
}

// labsPinned returns the pattern of the test, followed by the command line.
func labsPinned() labsAnswer {
	arguments := runtime.LabsArguments()
	for _, argument := range arguments {
		if pattern, found := strings.CutPrefix(argument, "-test.run="); found {
			return labsAnswer(pattern + "\n" + strings.Join(arguments, "\n"))
		}
	}
	return ""
}

// labsFailNow notices a FailNow on another goroutine than that of a test, which may then wait for ever.
func labsFailNow() {
	if stack := string(debug.Stack()); !strings.Contains(stack, "\ntesting.tRunner(") && !strings.Contains(stack, "\ntesting.fRunner(") {
		labsEndSoon()
	}
}

func labsEndSoon() {
	if runtime.LabsIsFirst() {
		runtime.LabsReport("ends soon", "")
		runtime.LabsEndSoon()
	}
}
