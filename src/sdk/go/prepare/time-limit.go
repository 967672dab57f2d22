package main

import (
	"bytes"
	"go/ast"
	"regexp"
	"strings"
)

// announceLimit tells the machine of the time limit of the course's tester. The tester itself looks at it only at the
// end, which a test that hangs never reaches. A tester of any other form announces nothing.
func (e *editor) announceLimit(file *ast.File) {
	if !bytes.Contains(e.source, []byte("time.Since(cfg.start)")) {
		return
	}
	check := regexp.MustCompile(`^\{ if !cfg\.t\.Failed\(\) && time\.Since\(cfg\.start\) > (\d{1,6}) ?\* ?time\.Second \{ cfg\.t\.Fatalf?\(`)
	var limit []string
	var cleanup *ast.BlockStmt
	isChecked := false
	for _, decl := range file.Decls {
		function, ok := decl.(*ast.FuncDecl)
		if !ok || function.Body == nil {
			continue
		}
		switch strings.ToLower(function.Name.Name) {
		case "checktimeout":
			limit = check.FindStringSubmatch(e.text(function.Body))
		case "cleanup":
			cleanup = function.Body
			fallthrough
		case "end":
			isChecked = isChecked || strings.Contains(strings.ToLower(e.text(function.Body)), "cfg.checktimeout()")
		}
	}
	if limit == nil || cleanup == nil || !isChecked {
		return
	}
	e.insert(cleanup.Lbrace+1, " defer labsnode.LimitTime(0); ")
	e.callsNode = true
	ast.Inspect(file, func(node ast.Node) bool {
		if block, ok := node.(*ast.BlockStmt); ok {
			for _, statement := range block.List {
				if _, ok := statement.(*ast.AssignStmt); ok && e.text(statement) == "cfg.start = time.Now()" {
					e.insert(statement.End(), "; labsnode.LimitTime("+limit[1]+")")
				}
			}
		}
		return true
	})
}
