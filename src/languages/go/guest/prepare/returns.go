package main

import (
	"go/ast"
	"strings"
)

// addReturns marks where a function may return with a lock that it has taken (src/languages/go/guest/node/locks.go).
func (e *editor) addReturns(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			// A wrapper such as rf.lock is meant to.
			if node.Body != nil && !isLocking(node.Name.Name) {
				e.addReturnsTo(node.Type, node.Body)
			}
		case *ast.FuncLit:
			e.addReturnsTo(node.Type, node.Body)
		}
		return true
	})
}

func isLocking(name string) bool {
	return name == "lock" || strings.HasSuffix(name, "Lock") && !isUnlocking(name)
}

func isUnlocking(name string) bool { return strings.HasSuffix(strings.ToLower(name), "unlock") }

func (e *editor) addReturnsTo(signature *ast.FuncType, body *ast.BlockStmt) {
	// A function that begins with an Unlock gives its caller's lock back when it returns.
	locks, deferred, isBorrowed := 0, 0, false
	inspectOwn(body, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.DeferStmt:
			if isUnlocking(lastName(node.Call.Fun)) {
				deferred++
			}
		case *ast.CallExpr:
			if name := lastName(node.Fun); isLocking(name) && !isBorrowed {
				locks++
			} else if locks == 0 && isUnlocking(name) {
				isBorrowed = true
			}
		case *ast.ReturnStmt:
			if locks > deferred {
				e.callAt(node.Pos(), "Returns")
			}
		}
	})
	if locks > deferred && signature.Results.NumFields() == 0 {
		e.insert(body.Rbrace, ";")
		e.callAt(body.Rbrace, "Returns")
	}
}
