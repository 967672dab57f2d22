package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"

	"prepare/host"
)

// A name at the top level of the package with this import path.
type topName struct{ path, name string }

// A declaration at the top level of a file.
type topDeclaration struct {
	text      string
	uses      []topName
	isReached bool
}

// answerReached answers with every declaration that can have an effect in a test binary. While these and the imports stay the
// same, an earlier binary does the same as a new one. The tester of 2026 reaches no server, since each is a program of its own.
//
// Code can get at a declaration only by its name, and at a method only through its type. So the search begins with the tests
// and with all that runs at the start, and takes every identifier for a use. That may find too much, but never too little.
//
// importPaths has the package of each file. There is no answer if a file does not parse.
func answerReached(paths, importPaths []string) {
	files := token.NewFileSet()
	sources := make([][]byte, len(paths))
	trees := make([]*ast.File, len(paths))
	packageNames := map[string]string{}
	for i, path := range paths {
		sources[i] = host.ReadFile(path)
		tree, err := parser.ParseFile(files, path, sources[i], parser.SkipObjectResolution)
		if err != nil {
			return
		}
		trees[i] = tree
		packageNames[importPaths[i]] = tree.Name.Name
	}
	var all, due []*topDeclaration
	byName := map[topName][]*topDeclaration{}
	for i, tree := range trees {
		qualifiers := qualifiersOf(tree, importPaths[i], packageNames)
		for _, node := range tree.Decls {
			from := files.Position(node.Pos())
			text := sources[i][from.Offset:files.Position(node.End()).Offset]
			d := &topDeclaration{text: fmt.Sprintf("%d %s", i, text), uses: namesUsedIn(node, qualifiers)}
			names, hasCode, isRoot := declaredBy(node)
			if hasCode {
				// Stacks have its lines.
				d.text += fmt.Sprintf(" %d:%d", from.Line, from.Column)
			}
			for _, name := range names {
				key := topName{importPaths[i], name}
				byName[key] = append(byName[key], d)
			}
			all = append(all, d)
			if isRoot || !isSource(paths[i]) {
				due = append(due, d)
			}
		}
	}
	for ; len(due) > 0; due = due[1:] {
		due[0].isReached = true
		for _, name := range due[0].uses {
			due = append(due, byName[name]...)
			delete(byName, name)
		}
	}
	var texts []string
	for _, d := range all {
		if d.isReached {
			texts = append(texts, d.text)
		}
	}
	host.Answer("reached", strings.Join(texts, "\x00"))
}

// qualifiersOf returns the import paths that each qualifier means in a file. Those of "." need no qualifier.
func qualifiersOf(file *ast.File, own string, packageNames map[string]string) map[string][]string {
	qualifiers := map[string][]string{".": {own}}
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		name := packageNames[path]
		if spec.Name != nil {
			name = spec.Name.Name
		}
		qualifiers[name] = append(qualifiers[name], path)
	}
	return qualifiers
}

func namesUsedIn(top ast.Node, qualifiers map[string][]string) (uses []topName) {
	use := func(qualifier, name string) {
		for _, path := range qualifiers[qualifier] {
			uses = append(uses, topName{path, name})
		}
	}
	isMember := map[*ast.Ident]bool{}
	ast.Inspect(top, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			isMember[node.Sel] = true
			if qualifier, ok := node.X.(*ast.Ident); ok {
				use(qualifier.Name, node.Sel.Name)
			}
		case *ast.Ident:
			if !isMember[node] {
				use(".", node.Name)
			}
		}
		return true
	})
	return uses
}

// declaredBy returns the names that lead to a declaration, which for a method is that of its type. A root needs no name.
func declaredBy(node ast.Decl) (names []string, hasCode, isRoot bool) {
	if function, ok := node.(*ast.FuncDecl); ok {
		if function.Recv.NumFields() == 0 {
			return []string{function.Name.Name}, true, function.Name.Name == "init"
		}
		for _, used := range namesUsedIn(function.Recv.List[0].Type, map[string][]string{".": {""}}) {
			names = append(names, used.name)
		}
		return names, true, false
	}
	group := node.(*ast.GenDecl)
	for _, spec := range group.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name.Name)
			// A method that is declared on an alias belongs to a type with another name.
			isRoot = isRoot || spec.Assign.IsValid()
		case *ast.ValueSpec:
			hasCode = hasCode || group.Tok == token.VAR && slices.ContainsFunc(spec.Values, mayRun)
			for _, name := range spec.Names {
				names = append(names, name.Name)
			}
		}
	}
	return names, hasCode, isRoot || hasCode
}

// mayRun is false for a literal, with or without a sign, which the linker writes into its variable. A variable that is called
// true or false would only be read.
func mayRun(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.BasicLit:
		return false
	case *ast.Ident:
		return value.Name != "true" && value.Name != "false"
	case *ast.UnaryExpr:
		_, isLiteral := value.X.(*ast.BasicLit)
		return !isLiteral
	}
	return true
}
