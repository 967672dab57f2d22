package main

import (
	"fmt"
	"go/ast"
	"strings"
)

// forGoTest prepares a file for `labs go test`, which keeps the hand-out's own tester and network. Work takes time, and
// in WebAssembly, processes and sockets are those of the simulated machine. Nothing else changes.
func (e *editor) forGoTest(file *ast.File, module string, isNative bool) {
	ast.Inspect(file, func(node ast.Node) bool {
		if start, ok := node.(*ast.GoStmt); ok {
			if literal, ok := start.Call.Fun.(*ast.FuncLit); ok {
				e.call(literal.Body, "Begin")
			}
		}
		if field, ok := node.(*ast.KeyValueExpr); ok {
			if literal, ok := field.Value.(*ast.FuncLit); ok {
				e.call(literal.Body, "CalledBack")
			}
		}
		if function, ok := node.(*ast.FuncDecl); ok && function.Name.Name == "MakeService" && function.Body != nil {
			// The course's labrpc has been copied by many others. A failure shows the variables of its servers.
			if names := parameters(function); len(names) == 1 && names[0] != "_" {
				e.insert(function.Body.Lbrace+1, fmt.Sprintf(` labsnode.Watch("", %s); `, names[0]))
				e.callsNode = true
			}
		}
		return true
	})
	e.announceLimit(file)
	e.disableDetector(file)
	e.chargeSaves(file)
	if isNative {
		return
	}
	for _, spec := range file.Imports {
		switch name := strings.Trim(spec.Path.Value, "\"`"); {
		case name == "os/exec":
			e.replace(spec.Path, fmt.Sprintf("%q", module+"/labsexec"))
		case name == "net" || strings.HasPrefix(name, "net/"):
			e.insert(file.Name.End(), fmt.Sprintf("; import _ %q", module+"/labssockets"))
		}
	}
	e.supplyShutdown(file, module)
}

// chargeSaves lets the course's persister take time, before it takes its lock and before the save is noted.
func (e *editor) chargeSaves(file *ast.File) {
	for _, decl := range file.Decls {
		method, ok := decl.(*ast.FuncDecl)
		if !ok || kindOf(method) != "save" || !isIn(method.Name.Name, "Save SaveRaftState SaveStateAndSnapshot") {
			continue
		}
		receiver, names := method.Recv.List[0].Type.(*ast.StarExpr), parameters(method)
		if lastName(receiver.X) == "Persister" && len(names) > 0 && names[0] != "_" {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(" labsnode.Saving(%s); ", names[0]))
			e.callsNode = true
		}
	}
}
