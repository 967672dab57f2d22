package main

import (
	"fmt"
	"go/ast"
	"go/token"
)

// noteSends notes each send that may hand an entry to a service: its value before it, and its success after it.
func (e *editor) noteSends(statements []ast.Stmt) {
	for _, whole := range statements {
		statement := whole
		for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = statement.(*ast.LabeledStmt) {
			statement = label.Stmt
		}
		switch statement := statement.(type) {
		case *ast.SendStmt:
			e.noteSend(statement)
		case *ast.SelectStmt:
			for i, clause := range statement.Body.List {
				e.noteCase(clause.(*ast.CommClause), i+1, whole.Pos())
			}
		}
	}
}

func (e *editor) noteSend(send *ast.SendStmt) {
	if !hasOwnType(send.Value) {
		return
	}
	e.wrap(send, "{ ", `; labsnode.Note("sent", 0) }`)
	if e.offerLiteral(send, 0) {
		return
	}
	e.wrap(send, "labsChannel, labsValue := ", "; labsnode.Offer(0, labsChannel, labsValue); labsChannel <- labsValue")
	e.insert(send.Arrow, ", /*")
	e.insert(send.Arrow+2, "*/")
}

// noteCase evaluates plain operands once more, before the select. A value that cannot be evaluated twice is noted as 0.
func (e *editor) noteCase(clause *ast.CommClause, number int, before token.Pos) {
	send, ok := clause.Comm.(*ast.SendStmt)
	if !ok || !hasOwnType(send.Value) || !onlyReads(send.Chan) {
		return
	}
	e.insert(clause.Colon+1, fmt.Sprintf(` labsnode.Note("sent", %d); `, number))
	if e.offerLiteral(send, number) {
		return
	}
	value := "0"
	if onlyReads(send.Value) {
		value = e.text(send.Value)
	}
	e.insert(before, fmt.Sprintf("labsnode.Offer(%d, %s, %s); ", number, e.text(send.Chan), value))
}

// offerLiteral leaves a literal in its send, which so keeps its line.
func (e *editor) offerLiteral(send *ast.SendStmt, number int) bool {
	literal, ok := send.Value.(*ast.CompositeLit)
	if !ok || !onlyReads(send.Chan) {
		return false
	}
	e.wrap(literal, fmt.Sprintf("labsnode.Offer(%d, %s, ", number, e.text(send.Chan)), ").("+e.text(literal.Type)+")")
	return true
}

// Calls of these functions may be constants without a type.
var untypedCalls = map[string]bool{"min": true, "max": true, "complex": true, "real": true, "imag": true}

// hasOwnType tells whether an expression may be a named struct, and surely does not take its type from the channel.
func hasOwnType(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.Ident:
		return value.Obj != nil && value.Obj.Kind == ast.Var
	case *ast.CompositeLit:
		return lastName(value.Type) != ""
	case *ast.SelectorExpr:
		return hasOwnType(value.X)
	case *ast.IndexExpr:
		return hasOwnType(value.X)
	case *ast.ParenExpr:
		return hasOwnType(value.X)
	case *ast.CallExpr:
		_, isInParentheses := value.Fun.(*ast.ParenExpr)
		return !isInParentheses && !untypedCalls[lastName(value.Fun)]
	case *ast.UnaryExpr:
		return value.Op == token.ARROW || value.Op == token.AND
	case *ast.StarExpr, *ast.TypeAssertExpr:
		return true
	}
	return false
}

// onlyReads tells whether an expression only reads variables.
func onlyReads(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.Ident:
		return true
	case *ast.BasicLit:
		return value.Kind == token.INT
	case *ast.SelectorExpr:
		return onlyReads(value.X)
	case *ast.StarExpr:
		return onlyReads(value.X)
	case *ast.IndexExpr:
		return onlyReads(value.X) && onlyReads(value.Index)
	}
	return false
}
