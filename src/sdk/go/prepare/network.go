package main

import (
	"fmt"
	"go/ast"
)

// replaceNetwork gives the file our package in place of Go's network packages, under the same names.
func (e *editor) replaceNetwork(file *ast.File, module string) {
	for _, spec := range file.Imports {
		name := map[string]string{`"net"`: "net", `"net/http"`: "http", `"net/rpc"`: "rpc"}[spec.Path.Value]
		if name == "" {
			continue
		}
		if spec.Name != nil {
			name = ""
		}
		e.replace(spec.Path, fmt.Sprintf("%s %q", name, module+"/labsnet"))
	}
}
