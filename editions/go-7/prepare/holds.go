package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
)

// Sites are found by syntax alone. A wrong guess does no harm, since Go may preempt a goroutine before any statement.
var (
	// Methods of sync, sync/atomic, timers and labrpc; and wrappers of a lock, such as rf.lock or rf.muLock.
	synchronizing = regexp.MustCompile(`^(lock|\w*Lock|Wait|Signal|Broadcast|Load|Store|Swap|CompareAndSwap|Delete|LoadOrStore|LoadAndDelete|Range|Reset|Stop|Call)$`)
	unlocking     = regexp.MustCompile(`(?i)unlock$`)
	goStatement   = regexp.MustCompile(`\bgo (?:\w+\.)*(\w+)\(`)
)

// addSites marks the statements before which a goroutine can be held (src/sdk/go/node/holds.go): those that synchronize,
// those after an Unlock or a go statement, and the first one of a goroutine.
func (e *editor) addSites(file *ast.File, path string, packageText []byte) {
	// The persister belongs to the course.
	if filepath.Base(path) == "persister.go" {
		return
	}
	started := map[string]bool{}
	for _, match := range goStatement.FindAllSubmatch(piecesWith(packageText, '{', "go "), -1) {
		started[string(match[1])] = true
	}
	bodies := map[*ast.BlockStmt]bool{}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			bodies[node.Body] = started[node.Name.Name]
			// Every loop calls the hand-out's killed, so a site there would hide the place that a goroutine comes from.
			return node.Name.Name != "killed"
		case *ast.GoStmt:
			if literal, ok := node.Call.Fun.(*ast.FuncLit); ok {
				bodies[literal.Body] = true
			}
		case *ast.BlockStmt:
			e.addSitesTo(node.List, path, bodies[node])
		case *ast.CaseClause:
			e.addSitesTo(node.Body, path, false)
		case *ast.CommClause:
			e.addSitesTo(node.Body, path, false)
		}
		return true
	})
}

func (e *editor) addSitesTo(statements []ast.Stmt, path string, startsGoroutine bool) {
	isExposed := startsGoroutine
	for _, statement := range statements {
		switch statement := statement.(type) {
		case *ast.CaseClause, *ast.CommClause:
			return
		case *ast.ReturnStmt:
			isExposed = isExposed && len(statement.Results) > 0
		}
		if isExposed || synchronizes(statement) {
			site := fmt.Sprintf("%s:%d", path, e.files.Position(statement.Pos()).Line)
			e.insert(statement.Pos(), fmt.Sprintf("labsnode.At(%q); ", site))
			e.callsNode = true
		}
		isExposed = letsOthersRun(statement)
	}
}

// synchronizes looks at a statement without the blocks inside it.
func synchronizes(statement ast.Stmt) bool {
	found := false
	ast.Inspect(statement, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BlockStmt, *ast.DeferStmt, *ast.GoStmt:
			return false
		case *ast.SendStmt, *ast.SelectStmt:
			found = true
		case *ast.UnaryExpr:
			found = found || node.Op == token.ARROW
		case *ast.CallExpr:
			selector, ok := node.Fun.(*ast.SelectorExpr)
			found = found || isPackage(node.Fun, "close") ||
				ok && (isPackage(selector.X, "atomic") || synchronizing.MatchString(selector.Sel.Name))
		}
		return !found
	})
	return found
}

func letsOthersRun(statement ast.Stmt) bool {
	switch statement := statement.(type) {
	case *ast.GoStmt:
		return true
	case *ast.ExprStmt:
		if call, ok := statement.X.(*ast.CallExpr); ok {
			selector, ok := call.Fun.(*ast.SelectorExpr)
			return ok && unlocking.MatchString(selector.Sel.Name)
		}
	}
	return false
}
