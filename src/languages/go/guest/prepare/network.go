package main

import (
	"fmt"
	"go/ast"
	"strings"
)

// connect gives a file the sockets and files of its lab's program, before its package is initialized.
func (p *preparation) connect(e *editor, file *ast.File) {
	for _, part := range []string{"labsfiles", "labssockets", "labsnet"} {
		if p.has(part) {
			e.insert(file.Name.End(), fmt.Sprintf("; import _ %q", p.Module+"/"+part))
		}
	}
	if p.has("labsnet") && !p.has("labssockets") {
		e.replaceNetwork(file, p.Module)
	}
}

func (p *preparation) has(part string) bool { return isIn(part, strings.Join(p.Parts, " ")) }

// replaceNetwork gives the file our package in place of Go's network packages, under the same names.
func (e *editor) replaceNetwork(file *ast.File, module string) {
	for _, spec := range file.Imports {
		name := map[string]string{`"net"`: "net", `"net/http"`: "http", `"net/rpc"`: "rpc"}[spec.Path.Value]
		if name != "" && spec.Name == nil {
			e.replace(spec.Path, fmt.Sprintf("%s %q", name, module+"/labsnet"))
		}
	}
}
