package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

const (
	countsUp = `[^.\w]NAME\s*(\+\+|\+=\s*1\b|=\s*NAME\s*\+\s*1\b|\.Add\(1\))|\.Add\w+\(&NAME,\s*1\)`
	// A variable that counts down, is an index, or limits a loop is a number of things, and no id.
	countsThings = `[^.\w]NAME\s*(--|-=|\.Add\(-)|&NAME,\s*-|\[NAME\b|<=?\s*NAME\b`
)

// registerCounters tells our package node of the file's variables from which the package takes ids (node/apart.go).
func (e *editor) registerCounters(file *ast.File, packageText []byte) {
	has := func(pattern string, name *ast.Ident) bool {
		return regexp.MustCompile(strings.ReplaceAll(pattern, "NAME", name.Name)).Match(piecesWith(packageText, '{', name.Name))
	}
	for _, decl := range file.Decls {
		variables, ok := decl.(*ast.GenDecl)
		if !ok || variables.Tok != token.VAR {
			continue
		}
		for _, spec := range variables.Specs {
			for _, name := range spec.(*ast.ValueSpec).Names {
				if name.Name != "_" && has(countsUp, name) && !has(countsThings, name) {
					e.insert(decl.End(), "; func init() { labsnode.Counter(&"+name.Name+") }")
					e.callsNode = true
				}
			}
		}
	}
}
