package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"

	"prepare/host"
)

var builtIn = regexp.MustCompile(`^(u?int\d*|float\d+|string|bool|byte|any|iota|true|false)$`)

// reduce keeps the plain types and constants of a file of the tester, such as Inc in kvraft1/rsm. Students use them,
// and the rest of the file needs the course's own packages.
func (p *preparation) reduce(path string) {
	files, source := token.NewFileSet(), host.ReadFile(path)
	file, err := parser.ParseFile(files, path, source, 0)
	if err != nil {
		return
	}
	text := "package " + file.Name.Name + "\n"
	for _, decl := range file.Decls {
		if group, ok := decl.(*ast.GenDecl); ok && (group.Tok == token.TYPE || group.Tok == token.CONST) && isPlain(group) {
			text += codeOf(group, files, source) + "\n"
		}
	}
	host.Answer("copies", path, path, text)
}

// isPlain tells whether a declaration needs no other one.
func isPlain(decl *ast.GenDecl) bool {
	return !contains(decl, func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		return ok && !isDeclaredWithin(name, decl) && !builtIn.MatchString(name.Name)
	})
}
