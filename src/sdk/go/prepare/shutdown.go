package main

import (
	"fmt"
	"go/ast"
)

// supplyShutdown leads syscall.Shutdown and its constants to src/sdk/go/test-sockets. With a patch of package syscall, Go
// would compile nearly all of its library a second time.
func (e *editor) supplyShutdown(file *ast.File, module string) {
	// How the file names package syscall: empty after an import with a dot.
	prefix, isUsed := "", false
	ast.Inspect(file, func(node ast.Node) bool {
		switch memberOf(file, "syscall", node) {
		case "Shutdown", "SHUT_RD", "SHUT_WR", "SHUT_RDWR":
			isUsed = true
			if selector, ok := node.(*ast.SelectorExpr); ok {
				prefix = e.text(selector.X) + "."
				e.replace(selector.X, "labssockets")
			} else {
				e.insert(node.Pos(), "labssockets.")
			}
		}
		return true
	})
	if isUsed {
		e.insert(file.Name.End(), fmt.Sprintf("; import labssockets %q", module+"/labssockets"))
		e.insert(file.Decls[len(file.Decls)-1].End(), "; var _ "+prefix+"Errno")
	}
}
