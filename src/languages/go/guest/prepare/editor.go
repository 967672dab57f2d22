package main

import (
	"go/ast"
	"go/scanner"
	"go/token"
	"sort"
	"strings"
)

// An editor collects insertions by their place in the text.
type editor struct {
	files   *token.FileSet
	source  []byte
	inserts map[int]string
}

func (e *editor) insert(at token.Pos, text string) {
	e.inserts[e.files.Position(at).Offset] += text
}

func (e *editor) replace(node ast.Node, text string) {
	e.insert(node.Pos(), text+" /*")
	e.insert(node.End(), "*/")
}

// wrap puts code around a node, inside of what has been put around it before.
func (e *editor) wrap(node ast.Node, before, after string) {
	e.insert(node.Pos(), before)
	end := e.files.Position(node.End()).Offset
	e.inserts[end] = after + e.inserts[end]
}

// call lets a block begin with a function of our package node.
func (e *editor) call(block *ast.BlockStmt, function string) { e.callAt(block.Lbrace+1, function) }

func (e *editor) callAt(at token.Pos, function string) { e.insert(at, " labsnode."+function+"(); ") }

func (e *editor) apply() []byte {
	places := make([]int, 0, len(e.inserts))
	for place := range e.inserts {
		places = append(places, place)
	}
	sort.Ints(places)
	var changed []byte
	at := 0
	for _, place := range places {
		changed = append(append(changed, e.source[at:place]...), e.inserts[place]...)
		at = place
	}
	return append(changed, e.source[at:]...)
}

// text is a piece of the file's code, on one line.
func (e *editor) text(node ast.Node) string {
	return strings.ReplaceAll(codeOf(node, e.files, e.source), "\n", " ")
}

// codeOf returns a node's tokens without comments. Only a raw string has line breaks.
func codeOf(node ast.Node, files *token.FileSet, source []byte) string {
	piece := source[files.Position(node.Pos()).Offset:files.Position(node.End()).Offset]
	file := token.NewFileSet().AddFile("", -1, len(piece))
	var s scanner.Scanner
	s.Init(file, piece, nil, 0)
	code, end := "", 0
	for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
		if text == "" || kind == token.SEMICOLON {
			text = kind.String()
		}
		if file.Offset(at) > end {
			code += " "
		}
		code, end = code+text, file.Offset(at)+len(text)
	}
	// The scanner ends the last line with a semicolon.
	return strings.TrimSuffix(code, ";")
}
