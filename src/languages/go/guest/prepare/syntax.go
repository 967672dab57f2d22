package main

import "go/ast"

// functionsOf returns the functions and methods that have a body.
func functionsOf(file *ast.File) (functions []*ast.FuncDecl) {
	for _, decl := range file.Decls {
		if function, ok := decl.(*ast.FuncDecl); ok && function.Body != nil {
			functions = append(functions, function)
		}
	}
	return functions
}

// statementsOf returns the statements of a block or a case; nil for any other node.
func statementsOf(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.BlockStmt:
		return node.List
	case *ast.CaseClause:
		return node.Body
	case *ast.CommClause:
		return node.Body
	}
	return nil
}

// contains tells whether a node or one of its parts is wanted.
func contains(root ast.Node, isWanted func(ast.Node) bool) (found bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		found = found || isWanted(node)
		return !found
	})
	return found
}

// inspectOwn visits a node and its parts, without the bodies of function literals.
func inspectOwn(root ast.Node, visit func(ast.Node)) {
	if root == nil {
		return
	}
	ast.Inspect(root, func(node ast.Node) bool {
		visit(node)
		_, isLiteral := node.(*ast.FuncLit)
		return !isLiteral
	})
}

// lastName returns the name of a variable, a field or a method; "" for any other expression.
func lastName(expression ast.Expr) string {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression.Name
	case *ast.SelectorExpr:
		return expression.Sel.Name
	}
	return ""
}

func isPackage(expression ast.Expr, names ...string) bool {
	identifier, ok := expression.(*ast.Ident)
	for _, name := range names {
		if ok && identifier.Obj == nil && identifier.Name == name {
			return true
		}
	}
	return false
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

func isDeclaredWithin(name *ast.Ident, code ast.Node) bool {
	return name.Obj != nil && code.Pos() <= name.Obj.Pos() && name.Obj.Pos() < code.End()
}
