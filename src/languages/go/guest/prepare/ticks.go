package main

import (
	"go/ast"
	"go/token"
)

// addTicks lets time pass in everything that repeats (src/languages/go/guest/node/tick.go). Any of it can poll or spin. The choice
// between Turn and Tick only says how soon it is taken to wait.
func (e *editor) addTicks(file *ast.File, calls callGraph) {
	ast.Inspect(file, func(node ast.Node) bool {
		e.addTicksToJumps(statementsOf(node))
		switch node := node.(type) {
		case *ast.RangeStmt:
			e.call(node.Body, "Turn")
		case *ast.ForStmt:
			e.call(node.Body, tickOf(node.Cond, append([]ast.Stmt{node.Post}, node.Body.List...)))
		case *ast.FuncDecl:
			if node.Body != nil && calls.isRecursive(node.Name.Name) {
				e.call(node.Body, "Recur")
			}
		case *ast.AssignStmt:
			// A literal can call itself through a variable that was declared before.
			if literal, ok := node.Rhs[0].(*ast.FuncLit); ok && node.Tok == token.ASSIGN {
				e.call(literal.Body, "Recur")
			}
		}
		return true
	})
}

// addTicksToJumps handles each goto that leads back to one of the statements.
func (e *editor) addTicksToJumps(statements []ast.Stmt) {
	for i, statement := range statements {
		for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = label.Stmt.(*ast.LabeledStmt) {
			body := append([]ast.Stmt{label.Stmt}, statements[i+1:]...)
			for last := range body {
				inspectOwn(body[last], func(node ast.Node) {
					if jump, ok := node.(*ast.BranchStmt); ok && jump.Tok == token.GOTO && jump.Label != nil && jump.Label.Name == label.Label.Name {
						e.callAt(jump.Pos(), tickOf(nil, body[:last+1]))
					}
				})
			}
		}
	}
}

// tickOf returns Turn for a loop that advances, in every turn, a variable on which its end depends.
func tickOf(condition ast.Expr, body []ast.Stmt) string {
	deciding := map[string]bool{}
	addNames(deciding, condition)
	for _, statement := range body {
		if exit, ok := statement.(*ast.IfStmt); ok && leaves(exit.Body.List) {
			addNames(deciding, exit.Cond)
			body = append(body[:len(body):len(body)], exit.Init)
			if jump, ok := exit.Body.List[len(exit.Body.List)-1].(*ast.BranchStmt); ok && jump.Tok == token.GOTO {
				body = append(body, exit.Body)
			}
		}
	}
	if advances(deciding, body...) {
		return "Turn"
	}
	return "Tick"
}

func leaves(statements []ast.Stmt) bool {
	if len(statements) == 0 {
		return false
	}
	jump, isJump := statements[len(statements)-1].(*ast.BranchStmt)
	_, isReturn := statements[len(statements)-1].(*ast.ReturnStmt)
	return isReturn || isJump && jump.Tok != token.CONTINUE
}

func addNames(names map[string]bool, expression ast.Expr) {
	inspectOwn(expression, func(node ast.Node) {
		if name, ok := node.(*ast.Ident); ok {
			names[name.Name] = true
		}
	})
}

// advances tells whether one of the statements computes a deciding variable from its old value.
func advances(deciding map[string]bool, statements ...ast.Stmt) bool {
	found := false
	for _, statement := range statements {
		switch statement := statement.(type) {
		case *ast.IncDecStmt:
			found = found || deciding[lastName(statement.X)]
		case *ast.AssignStmt:
			read := map[string]bool{}
			for _, value := range statement.Rhs {
				addNames(read, value)
			}
			for _, target := range statement.Lhs {
				name := lastName(target)
				// A loop that collects something in every turn does not wait, whatever ends it.
				isUpdate := deciding[name] && (statement.Tok != token.ASSIGN || read[name]) || read[name] && read["append"]
				isCopy := lastName(statement.Rhs[0]) == name
				found = found || statement.Tok != token.DEFINE && isUpdate && !isCopy
			}
		case *ast.BlockStmt:
			found = found || advances(deciding, statement.List...)
		case *ast.IfStmt:
			found = found || advances(deciding, statement.Body) && advances(deciding, statement.Else)
		}
	}
	return found
}

// addYields marks the end of each send, where the receiver may go on first (src/languages/go/guest/node/order.go).
func (e *editor) addYields(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		statements := statementsOf(node)
		afterCase := "Yield"
		for _, statement := range statements {
			if clause, ok := statement.(*ast.CommClause); ok && clause.Comm == nil {
				afterCase = "Offered"
			}
		}
		for _, statement := range statements {
			switch statement := statement.(type) {
			case *ast.SendStmt:
				e.insert(statement.End(), "; labsnode.Yield()")
			case *ast.CommClause:
				if _, ok := statement.Comm.(*ast.SendStmt); ok {
					e.callAt(statement.Colon+1, afterCase)
				}
			}
		}
		return true
	})
}
