package main

import (
	"go/ast"
	"strings"
)

// markCrashes lets the tester of 2025 wait for paused goroutines before it kills a Raft. That tester takes an entry which the
// killed server applies late for one of the restarted server, and no solution can close this gap.
func (e *editor) markCrashes(file *ast.File) {
	for _, method := range functionsOf(file) {
		if method.Name.Name == "Kill" && method.Recv.NumFields() == 1 && firstName(method.Recv.List[0].Type) == "rfsrv" {
			e.call(method.Body, "AwaitPauses")
		}
	}
}

// markSleeps lets a replay prolong the sleeps with which a test orders its goroutines.
func (e *editor) markSleeps(file *ast.File, path string) {
	if !strings.HasSuffix(path, "_test.go") {
		return
	}
	ast.Inspect(file, func(node ast.Node) bool {
		for _, statement := range statementsOf(node) {
			if isSleep(file, statement) {
				e.wrap(statement, "labsnode.Sleeps(); ", "; labsnode.Slept()")
			}
		}
		return true
	})
}

func isSleep(file *ast.File, statement ast.Stmt) bool {
	alone, ok := statement.(*ast.ExprStmt)
	if !ok {
		return false
	}
	operand, name := alone.X, "Sleep"
	if receive, ok := operand.(*ast.UnaryExpr); ok {
		operand, name = receive.X, "After"
	}
	call, ok := operand.(*ast.CallExpr)
	return ok && memberOf(file, "time", call.Fun) == name
}
