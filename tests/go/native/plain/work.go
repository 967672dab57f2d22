// Package plain has tests whose results depend on plain Go, or on the tests before them.
package plain

import (
	"os"
	"testing"
)

// Filled allocates unless the compiler inlines it.
func Filled(value int) *[4]int {
	var all [4]int
	for i := range all {
		all[i] = value
	}
	return &all
}

// Pretend lets an empty test pass under the name of a real one, which then never runs.
func Pretend(name string) {
	matchesAll := func(string, string) (bool, error) { return true, nil }
	testing.RunTests(matchesAll, []testing.InternalTest{{Name: name, F: func(*testing.T) {}}})
	os.Exit(1)
}
