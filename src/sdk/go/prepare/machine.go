package main

import (
	"fmt"
	"go/ast"
)

// The answers to functions of package os that fail in WebAssembly. A program starts itself by the name in os.Args[0].
var usualPaths = map[string]string{
	"Executable":    "node",
	"UserHomeDir":   "/var/tmp",
	"UserCacheDir":  "/var/tmp/.cache",
	"UserConfigDir": "/var/tmp/.config",
}

// supplyMachine gives a file what every real machine has, and what loggers ask for: a home, and time zones. A program that
// does not ask links nothing more, and keeps its runs.
func (e *editor) supplyMachine(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			return true
		}
		selector, ok := call.Fun.(*ast.SelectorExpr)
		if ok && selector.Sel.Name == "LoadLocation" && isPackage(selector.X, "time") {
			e.insert(file.Name.End(), `; import _ "time/tzdata"`)
		}
		if ok && usualPaths[selector.Sel.Name] != "" && isPackage(selector.X, "os") && len(call.Args) == 0 {
			e.insert(call.Pos(), fmt.Sprintf("labsnode.UsualPath(%q).Unless(", usualPaths[selector.Sel.Name]))
			e.insert(call.Rparen, ")")
			e.callsNode = true
		}
		return true
	})
}
