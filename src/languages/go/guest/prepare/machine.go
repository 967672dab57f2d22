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
func (e *editor) supplyMachine(file *ast.File, hasHome bool) {
	called := map[ast.Node]*ast.CallExpr{}
	ast.Inspect(file, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			called[call.Fun] = call
		}
		if memberOf(file, "time", node) == "LoadLocation" {
			e.insert(file.Name.End(), `; import _ "time/tzdata"`)
		}
		usual := usualPaths[memberOf(file, "os", node)]
		if usual == "" || hasHome {
			return true
		}
		unless := fmt.Sprintf("labsnode.UsualPath(%q).Unless(", usual)
		if call := called[node]; call != nil {
			e.insert(call.Pos(), unless)
			e.insert(call.Rparen, ")")
			return true
		}
		e.wrap(node, "(func() (string, error) { return "+unless, "()) })")
		return true
	})
}

// memberOf returns the name that a node takes from a package of the library, however the file imports that; or else "".
func memberOf(file *ast.File, path string, node ast.Node) string {
	selector, isSelector := node.(*ast.SelectorExpr)
	name, isName := node.(*ast.Ident)
	if !isSelector && !isName {
		return ""
	}
	for _, spec := range file.Imports {
		if quoted := spec.Path.Value; len(quoted) != len(path)+2 || quoted[1:len(quoted)-1] != path {
			continue
		}
		local := path
		if spec.Name != nil {
			local = spec.Name.Name
		}
		if isSelector && isPackage(selector.X, local) {
			return selector.Sel.Name
		}
		for i := 0; isName && local == "." && i < len(file.Unresolved); i++ {
			if file.Unresolved[i] == name {
				return name.Name
			}
		}
	}
	return ""
}
