package main

import (
	"fmt"
	"go/ast"
	"strings"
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
	called := map[ast.Node]*ast.CallExpr{}
	ast.Inspect(file, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			called[call.Fun] = call
		}
		if memberOf(file, "time", node) == "LoadLocation" {
			e.insert(file.Name.End(), `; import _ "time/tzdata"`)
		}
		usual := usualPaths[memberOf(file, "os", node)]
		if usual == "" {
			return true
		}
		e.callsNode = true
		unless := fmt.Sprintf("labsnode.UsualPath(%q).Unless(", usual)
		if call := called[node]; call != nil {
			e.insert(call.Pos(), unless)
			e.insert(call.Rparen, ")")
			return true
		}
		e.insert(node.Pos(), "(func() (string, error) { return "+unless)
		// What has been inserted after the statement comes later.
		end := e.files.Position(node.End()).Offset
		e.inserts[end] = "()) })" + e.inserts[end]
		return true
	})
}

// memberOf returns the name that a node takes from a package of the library, however the file imports that; or else "".
func memberOf(file *ast.File, path string, node ast.Node) string {
	selector, isSelector := node.(*ast.SelectorExpr)
	name, isName := node.(*ast.Ident)
	for _, spec := range file.Imports {
		if !isSelector && !isName || strings.Trim(spec.Path.Value, "\"`") != path {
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
