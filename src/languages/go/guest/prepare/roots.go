package main

import (
	"fmt"
	"go/ast"
	"go/token"
)

// watchVariables tells our package node where a standalone program keeps its state (node/roots.go): in variables of the
// package, and in those of main or of a function that registers handlers.
func (e *editor) watchVariables(file *ast.File) {
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.GenDecl:
			for _, name := range declaredIn(decl) {
				e.insert(decl.End(), fmt.Sprintf("; func init() { labsnode.Watch(%q, &%s) }", name.Name, name.Name))
			}
		case *ast.FuncDecl:
			if decl.Body != nil && (decl.Name.Name == "main" || registersHandlers(decl.Body)) {
				e.watchLocals(decl)
			}
		}
	}
}

func (e *editor) watchLocals(function *ast.FuncDecl) {
	reads, writes := usesIn(function.Body)
	watch := func(name *ast.Ident, isValue bool) string {
		// Go refuses a variable that nothing reads, and must go on to do so.
		if reads[name.Obj] == 0 {
			return ""
		}
		// A closure has a copy of a variable that never changes. Taking its address would end that.
		if isValue || writes[name.Obj] > 0 {
			return fmt.Sprintf("labsnode.WatchLocal(%q, &%s)", name.Name, name.Name)
		}
		return fmt.Sprintf("labsnode.WatchLocal(%q, %s)", name.Name, name.Name)
	}
	for _, list := range []*ast.FieldList{function.Recv, function.Type.Params} {
		for i := 0; list != nil && i < len(list.List); i++ {
			for _, name := range list.List[i].Names {
				if call := watch(name, false); call != "" {
					e.insert(function.Body.Lbrace+1, " "+call+"; ")
				}
			}
		}
	}
	for _, statement := range function.Body.List {
		for _, name := range declaredIn(statement) {
			if call := watch(name, holdsValue(name)); call != "" {
				e.insert(statement.End(), "; "+call)
			}
		}
	}
}

func registersHandlers(body *ast.BlockStmt) bool {
	return contains(body, func(node ast.Node) bool {
		selector, ok := node.(*ast.SelectorExpr)
		return ok && selector.Sel.Name == "Handle"
	})
}

// declaredIn lists the new variables of a statement or a declaration.
func declaredIn(code ast.Node) (names []*ast.Ident) {
	add := func(node ast.Node) {
		if name, ok := node.(*ast.Ident); ok && name.Name != "_" && name.Obj != nil && name.Obj.Pos() == name.Pos() {
			names = append(names, name)
		}
	}
	switch code := code.(type) {
	case *ast.AssignStmt:
		for _, target := range code.Lhs {
			add(target)
		}
	case *ast.DeclStmt:
		return declaredIn(code.Decl)
	case *ast.GenDecl:
		for i := 0; code.Tok == token.VAR && i < len(code.Specs); i++ {
			for _, name := range code.Specs[i].(*ast.ValueSpec).Names {
				add(name)
			}
		}
	}
	return names
}

// holdsValue tells whether a declaration shows that its variable is a struct or the like, which methods may change.
func holdsValue(name *ast.Ident) bool {
	var values []ast.Expr
	switch decl := name.Obj.Decl.(type) {
	case *ast.AssignStmt:
		values = decl.Rhs
	case *ast.ValueSpec:
		values = decl.Values
	}
	if len(values) != 1 {
		return len(values) == 0
	}
	literal, ok := values[0].(*ast.CompositeLit)
	if !ok {
		return false
	}
	_, isMap := literal.Type.(*ast.MapType)
	return !isMap
}

// usesIn counts how often each variable is read, and how often it is assigned to or has its address taken.
func usesIn(body *ast.BlockStmt) (reads, writes map[*ast.Object]int) {
	reads, writes = map[*ast.Object]int{}, map[*ast.Object]int{}
	write := func(target ast.Expr, isRead bool) {
		if name, ok := target.(*ast.Ident); ok && name.Obj != nil && name.Obj.Pos() != name.Pos() {
			writes[name.Obj]++
			if !isRead {
				reads[name.Obj]--
			}
		}
	}
	ast.Inspect(body, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.Ident:
			if node.Obj != nil && node.Obj.Pos() != node.Pos() {
				reads[node.Obj]++
			}
		case *ast.AssignStmt:
			for _, target := range node.Lhs {
				write(target, node.Tok != token.ASSIGN && node.Tok != token.DEFINE)
			}
		case *ast.IncDecStmt:
			write(node.X, true)
		case *ast.UnaryExpr:
			if node.Op == token.AND {
				write(node.X, true)
			}
		}
		return true
	})
	return reads, writes
}
