package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"

	"prepare/host"
)

// variableUses says what a package does with one of its variables.
type variableUses struct {
	// The value goes somewhere else than into the output.
	isRead bool
	// An addition changes the variable, something else may change it, and a condition depends on it.
	isAddedTo, isSet, isCompared bool
	// The value is multiplied, as in a backoff.
	isFactor bool
}

// matters is false for what is only printed, and for a counter that gives out ids.
func (u *variableUses) matters() bool {
	return u != nil && u.isRead && (u.isSet || u.isCompared || !u.isAddedTo)
}

// givesIDs is true for a counter whose size decides nothing.
func (u *variableUses) givesIDs() bool {
	return u != nil && u.isRead && !u.matters() && !u.isFactor
}

// watchPackageVariables tells our package node of the variables that servers must not share (node/package-variables.go).
func (p *preparation) watchPackageVariables(e *editor, path string, file *ast.File) {
	for _, decl := range file.Decls {
		for _, name := range declaredIn(decl) {
			if prints(name.Name) {
				continue
			}
			// An exported variable may be used by other packages alone.
			if uses := p.of(filepath.Dir(path)).usesOf(name.Name); uses.matters() || uses == nil && name.IsExported() {
				place := fmt.Sprintf("%s/%s:%d", p.Module, path, e.files.Position(name.Pos()).Line)
				e.insert(decl.End(), fmt.Sprintf("; func init() { labsnode.PackageVariable(%q, %q, &%[1]s) }", name.Name, place))
			}
		}
	}
}

// usesOf returns nil for a name that no function of the package uses.
func (k *pkg) usesOf(name string) *variableUses {
	if k.uses == nil {
		k.uses = map[string]*variableUses{}
		for _, path := range k.sources {
			if file, err := parser.ParseFile(token.NewFileSet(), path, host.ReadFile(path), 0); err == nil {
				k.noteUses(file)
			}
		}
	}
	return k.uses[name]
}

func (k *pkg) noteUses(file *ast.File) {
	for _, function := range functionsOf(file) {
		if function.Name.Name == "init" {
			continue
		}
		var around []ast.Node
		isLogger := isLogger(function)
		ast.Inspect(function.Body, func(node ast.Node) bool {
			if node == nil {
				around = around[:len(around)-1]
				return true
			}
			if name, ok := node.(*ast.Ident); ok && (name.Obj == nil || name.Obj == file.Scope.Lookup(name.Name)) {
				if k.uses[name.Name] == nil {
					k.uses[name.Name] = &variableUses{}
				}
				if !isLogger {
					k.uses[name.Name].note(name, around)
				}
			}
			around = append(around, node)
			return true
		})
	}
}

// note takes one use of the variable, with the nodes around it from the outside in.
func (u *variableUses) note(use ast.Node, around []ast.Node) {
	for _, node := range around {
		if call, ok := node.(*ast.CallExpr); ok && prints(lastName(call.Fun)) {
			return
		}
	}
	isLent := false
	for i := len(around) - 1; i >= 0; use, i = around[i], i-1 {
		switch node := around[i].(type) {
		case *ast.ParenExpr, *ast.StarExpr:
			continue
		case *ast.SelectorExpr:
			// A variable that is set at its first use is asked whether it is zero.
			if node.Sel == use || node.Sel.Name == "IsZero" {
				return
			}
			continue
		case *ast.BinaryExpr:
			if isPackage(node.Y, "nil") {
				return
			}
		case *ast.IndexExpr:
			if node.X == use {
				continue
			}
		case *ast.UnaryExpr:
			if node.Op == token.AND {
				isLent = true
				continue
			}
		case *ast.CallExpr:
			if name := lastName(node.Fun); node.Fun == use || isLent {
				isLent = false
				if name == "Add" || strings.HasPrefix(name, "AddInt") || strings.HasPrefix(name, "AddUint") {
					u.isAddedTo = true
				} else if !strings.HasPrefix(name, "Load") || strings.HasPrefix(name, "LoadOr") {
					u.isSet = u.isSet || !strings.HasSuffix(strings.ToLower(name), "lock")
				}
				continue
			}
		case *ast.ExprStmt, *ast.DeferStmt:
			return
		case *ast.IncDecStmt:
			u.isAddedTo = true
			return
		case *ast.KeyValueExpr:
			if node.Key == use {
				return
			}
		case *ast.AssignStmt:
			if use.Pos() < node.TokPos {
				sum, isSum := node.Rhs[0].(*ast.BinaryExpr)
				name, isName := use.(*ast.Ident)
				adds := node.Tok == token.ADD_ASSIGN || isSum && isName && sum.Op == token.ADD && fmt.Sprint(sum.X) == name.Name
				u.isAddedTo, u.isSet = u.isAddedTo || adds, u.isSet || !adds
				return
			}
		}
		u.isRead, u.isSet = true, u.isSet || isLent
		for _, node := range around {
			if operation, ok := node.(*ast.BinaryExpr); ok {
				u.isCompared = u.isCompared || operation.Op.Precedence() == token.EQL.Precedence()
				u.isFactor = u.isFactor || operation.Op == token.MUL
			}
		}
		return
	}
}

// prints tells whether the name of a function or a variable says that it serves the output.
func prints(name string) bool {
	name = strings.ToLower(name)
	for _, word := range []string{"print", "debug", "trace", "logger"} {
		if strings.Contains(name, word) {
			return true
		}
	}
	return name == "log" || name == "logf" || name == "info" || name == "infof"
}

// isLogger knows such a function by its name, or by parameters like those of Printf.
func isLogger(function *ast.FuncDecl) bool {
	for _, field := range function.Type.Params.List {
		if more, ok := field.Type.(*ast.Ellipsis); ok {
			if _, isAny := more.Elt.(*ast.InterfaceType); isAny || isPackage(more.Elt, "any") {
				return true
			}
		}
	}
	return prints(function.Name.Name)
}
