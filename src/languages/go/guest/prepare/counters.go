package main

import (
	"fmt"
	"go/ast"
	"regexp"
	"strings"
)

const (
	countsUp = `[^.\w]NAME\s*(\+\+|\+=\s*\d|=\s*NAME\s*\+\s*\d|\.Add\(\d+\))|\.Add\w+\(&NAME,\s*\d+\)`
	// A variable that counts down or limits a loop is a number of things, and no id.
	countsThings = `[^.\w]NAME\s*(--|-=|\.Add\(-)|&NAME,\s*-|<=?\s*NAME\b`
)

// registerCounters tells our package node of the file's variables from which the package takes ids (node/counters.go).
func (e *editor) registerCounters(file *ast.File, folder string, k *pkg) {
	has := func(pattern string, name *ast.Ident) bool {
		return regexp.MustCompile(strings.ReplaceAll(pattern, "NAME", name.Name)).Match(piecesWith(k.text, '{', name.Name))
	}
	for _, decl := range file.Decls {
		for _, name := range declaredIn(decl) {
			if has(countsUp, name) && !has(countsThings, name) {
				call := fmt.Sprintf("Counter(%q, &%s, %t)", folder+"."+name.Name, name.Name, k.usesOf(name.Name).givesIDs())
				e.insert(decl.End(), "; func init() { labsnode."+call+" }")
			}
		}
	}
}
