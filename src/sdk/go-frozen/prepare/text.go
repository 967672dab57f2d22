package main

import (
	"go/ast"
	"go/scanner"
	"go/token"
	"strings"
)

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
