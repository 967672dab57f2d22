// Joins the package testing of plain Go (src/languages/go/release/patches/native/plain-patches.ts).
package testing

import "sync/atomic"

// Any code can run tests of its own through RunTests, and give them the names of the real ones. The real ones are those in the
// list of the binary's main function.
var (
	labsTests []InternalTest
	labsRoot  atomic.Pointer[common]
)

func labsKeepTests(tests []InternalTest) bool {
	labsTests = tests
	return true
}

func (t *T) labsNoteRoot(tests []InternalTest) {
	if len(labsTests) > 0 && &tests[0] == &labsTests[0] {
		labsRoot.Store(&t.common)
	}
}

// labsMark reports a real test, or a subtest of one.
func (t *T) labsMark(kind string) {
	root := &t.common
	for root.parent != nil {
		root = root.parent
	}
	if t.level >= 1 && root == labsRoot.Load() {
		labsReport(kind, t.name)
	}
}
