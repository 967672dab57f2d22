package main

import (
	"fmt"
	"go/ast"
)

// watchPersister lets every method that changes a persister tell the disk, in the end.
func (e *editor) watchPersister(file *ast.File) {
	for _, decl := range file.Decls {
		method, ok := decl.(*ast.FuncDecl)
		if !ok || method.Recv == nil || method.Body == nil || len(method.Recv.List) == 0 || len(method.Recv.List[0].Names) == 0 {
			continue
		}
		star, ok := method.Recv.List[0].Type.(*ast.StarExpr)
		if !ok {
			continue
		}
		receiver := method.Recv.List[0].Names[0].Name
		if name, ok := star.X.(*ast.Ident); ok && name.Name == "Persister" && assignsTo(method.Body, receiver) {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(" defer %s.labsSaved(); ", receiver))
		}
	}
}

func assignsTo(body *ast.BlockStmt, receiver string) bool {
	found := false
	ast.Inspect(body, func(node ast.Node) bool {
		if assignment, ok := node.(*ast.AssignStmt); ok {
			for _, target := range assignment.Lhs {
				selector, ok := target.(*ast.SelectorExpr)
				if !ok {
					continue
				}
				if name, ok := selector.X.(*ast.Ident); ok && name.Name == receiver {
					found = true
				}
			}
		}
		return true
	})
	return found
}

// registerEarly makes types known at the start that a function registers, such as StartKVServer: in the course's one process
// the clerks, which never call it, have them from there.
func (e *editor) registerEarly(file *ast.File) {
	calls := ""
	ast.Inspect(file, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) != 1 {
			return true
		}
		if selector, ok := call.Fun.(*ast.SelectorExpr); !ok || selector.Sel.Name != "Register" || !isPackage(selector.X, "labgob", "gob") {
			return true
		}
		if isConstant(call.Args[0], file.Scope) {
			calls += e.text(call) + "; "
		}
		return true
	})
	if calls != "" {
		e.insert(file.Decls[len(file.Decls)-1].End(), "; func init() { "+calls+"}")
	}
}

// observeRaft lets Raft's constructor and Snapshot begin with calls of ours (raft-observed).
func (e *editor) observeRaft(file *ast.File, constructor string) {
	for _, decl := range file.Decls {
		function, ok := decl.(*ast.FuncDecl)
		if !ok || function.Body == nil {
			continue
		}
		names := parameters(function)
		if function.Name.Name == constructor && function.Recv == nil && len(names) >= 4 {
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" %s = labsObserve(%s, %s); ", names[3], names[2], names[3]))
		}
		if function.Name.Name == "Snapshot" && function.Recv != nil && len(names) == 2 {
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" labsObserveSnapshot(%s, %s); ", names[0], names[1]))
		}
	}
}

func parameters(function *ast.FuncDecl) []string {
	names := []string{}
	for _, field := range function.Type.Params.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}
