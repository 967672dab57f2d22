package main

import (
	"go/ast"
	"go/token"
	"regexp"
)

// Functions of Go's library that change their receiver or their first argument.
var writing = regexp.MustCompile(`^(delete|clear|copy|close|Copy|DeleteFunc|Ints|Strings|Slice(Stable)?|Reverse|Fix|Decode|` +
	`(Store|Add|Swap|CompareAndSwap|Push|Pop|Sort|Insert|Remove|Write)\w*)$`)

// A target is something that a statement may write to, other than a local variable.
type target struct {
	// The local variable with which it begins, or 0, and the field that follows.
	base, field string
	// True if it is just base.field.
	isWhole bool
	// * if it names no field.
	lastField string
}

func targetsOf(statement ast.Node) (targets []target) {
	add := func(written ast.Expr) { targets = append(targets, describe(written)) }
	// An assignment to a variable changes nothing else, and neither does a function that gets its address.
	assign := func(written ast.Expr) {
		if _, isVariable := written.(*ast.Ident); !isVariable {
			add(written)
		}
	}
	change := func(given ast.Expr) {
		switch given := given.(type) {
		case *ast.UnaryExpr:
			assign(given.X)
		case *ast.Ident, *ast.SelectorExpr, *ast.IndexExpr, *ast.SliceExpr, *ast.StarExpr:
			add(&ast.StarExpr{X: given})
		}
	}
	inspectHead(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			for _, written := range node.Lhs {
				assign(written)
			}
		case *ast.IncDecStmt:
			assign(node.X)
		case *ast.SendStmt:
			change(node.Chan)
		case *ast.UnaryExpr:
			if node.Op == token.ARROW {
				change(node.X)
			}
		case *ast.CallExpr:
			if !writing.MatchString(lastName(node.Fun)) {
				return
			}
			if owner := ownerOf(node.Fun); owner != nil {
				change(owner)
			} else if len(node.Args) > 0 {
				change(unconverted(node.Args[0]))
			}
		}
	})
	return targets
}

// ownerOf returns the field whose method is called, or nil.
func ownerOf(function ast.Expr) ast.Expr {
	if method, ok := function.(*ast.SelectorExpr); ok {
		if _, isVariable := method.X.(*ast.Ident); !isVariable {
			return method.X
		}
	}
	return nil
}

// unconverted finds the list in sort.Sort(byKey(list)).
func unconverted(argument ast.Expr) ast.Expr {
	if call, ok := argument.(*ast.CallExpr); ok && len(call.Args) == 1 {
		return unconverted(call.Args[0])
	}
	return argument
}

func describe(written ast.Expr) target {
	var inner ast.Expr
	switch written := written.(type) {
	case *ast.SelectorExpr:
		name := written.Sel.Name
		// The parser leaves the name of a package without an object.
		if base, ok := written.X.(*ast.Ident); ok && base.Obj != nil && base.Obj.Kind == ast.Var {
			return target{base: base.Name, field: name, isWhole: true, lastField: name}
		}
		outer := describe(written.X)
		return target{base: outer.base, field: outer.field, lastField: name}
	case *ast.IndexExpr:
		inner = written.X
	case *ast.SliceExpr:
		inner = written.X
	case *ast.StarExpr:
		inner = written.X
	case *ast.ParenExpr:
		inner = written.X
	default:
		return target{base: "0", lastField: "*"}
	}
	outer := describe(inner)
	outer.isWhole = false
	return outer
}
