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
	synchronizing = regexp.MustCompile(`^(lock|\w*Lock|Wait|Signal|Broadcast|Add|And|Or|Load|Store|Swap|CompareAndSwap|CompareAndDelete|Delete|LoadOrStore|LoadAndDelete|Range|Reset|Stop|Call)$`)
	goStatement   = regexp.MustCompile(`\bgo (?:\w+\.)*(\w+)\(`)
)

// addSites marks the statements before which a goroutine can be held (src/languages/go/guest/node/holds.go): those that synchronize,
// those after an Unlock, a go statement or a signal, deferred calls, and the first statement of a goroutine.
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
			// Every loop calls the hand-out's killed, so a site there would hide the place that a goroutine comes from.
			if node.Body == nil || node.Name.Name == "killed" {
				return false
			}
			bodies[node.Body] = started[node.Name.Name]
			e.addSiteAtEnd(node.Type, node.Body, path, bodies[node.Body])
		case *ast.FuncLit:
			e.addSiteAtEnd(node.Type, node.Body, path, bodies[node.Body])
		case *ast.DeferStmt:
			// Deferred calls run in the opposite order, so this site comes before the call.
			if !isUnlocking(lastName(node.Call.Fun)) {
				e.insert(node.End(), "; defer "+e.site(path, node.Pos()))
			}
		case *ast.GoStmt:
			if literal, ok := node.Call.Fun.(*ast.FuncLit); ok {
				bodies[literal.Body] = true
			}
		case *ast.BlockStmt:
			e.addSitesTo(node.List, path, bodies[node])
		case *ast.CaseClause:
			e.addSitesTo(node.Body, path, false)
		case *ast.CommClause:
			_, hasSent := node.Comm.(*ast.SendStmt)
			e.addSitesTo(node.Body, path, hasSent)
		}
		return true
	})
}

// site returns the call that passes a site.
func (e *editor) site(path string, at token.Pos) string {
	return fmt.Sprintf("labsnode.At(%q)", fmt.Sprintf("%s:%d", path, e.files.Position(at).Line))
}

// addSiteAtEnd marks the end of a function that signals as its last act, after which its caller goes on.
func (e *editor) addSiteAtEnd(signature *ast.FuncType, body *ast.BlockStmt, path string, endsGoroutine bool) {
	if !endsGoroutine && signature.Results.NumFields() == 0 && signals(body) {
		e.insert(body.Rbrace, "; "+e.site(path, body.Rbrace)+"; ")
	}
}

// addSitesTo takes the statements of a block. isExposed: the first one is a site in any case.
func (e *editor) addSitesTo(statements []ast.Stmt, path string, isExposed bool) {
	for i, statement := range statements {
		switch statement := statement.(type) {
		case *ast.CaseClause, *ast.CommClause:
			return
		case *ast.ReturnStmt:
			isExposed = isExposed && (len(statement.Results) > 0 || signalsLast(statements[:i]))
		}
		if isExposed || synchronizes(statement) {
			e.insert(statement.Pos(), e.site(path, statement.Pos())+"; ")
		}
		isExposed = letsOthersRun(statement) || signals(statement)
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
			return ok && isUnlocking(selector.Sel.Name)
		}
	}
	return false
}

// signals tells whether a statement may end with a send, a close or the Done of a WaitGroup.
func signals(statement ast.Stmt) bool {
	switch statement := statement.(type) {
	case *ast.SendStmt:
		return true
	case *ast.ExprStmt:
		call, ok := statement.X.(*ast.CallExpr)
		return ok && (isPackage(call.Fun, "close") || lastName(call.Fun) == "Done")
	case *ast.BlockStmt:
		return signalsLast(statement.List)
	case *ast.IfStmt:
		return signals(statement.Body) || signals(statement.Else)
	case *ast.ForStmt:
		return statement.Cond != nil && signals(statement.Body)
	case *ast.RangeStmt:
		return signals(statement.Body)
	case *ast.SelectStmt:
		return anySignals(statement.Body.List)
	case *ast.SwitchStmt:
		return anySignals(statement.Body.List)
	case *ast.TypeSwitchStmt:
		return anySignals(statement.Body.List)
	case *ast.CaseClause:
		return signalsLast(statement.Body)
	case *ast.CommClause:
		return signalsLast(append([]ast.Stmt{statement.Comm}, statement.Body...))
	}
	return false
}

func signalsLast(statements []ast.Stmt) bool {
	return len(statements) > 0 && signals(statements[len(statements)-1])
}

func anySignals(clauses []ast.Stmt) bool {
	for _, clause := range clauses {
		if signals(clause) {
			return true
		}
	}
	return false
}
