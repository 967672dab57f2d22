package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"regexp"
	"strings"
)

// forGoTest prepares a file for `labs go test`, which keeps the hand-out's own tester and network. Work takes time, and
// in WebAssembly, processes and sockets are those of the simulated machine. Nothing else changes.
func (e *editor) forGoTest(file *ast.File, module string, isNative bool) {
	ast.Inspect(file, func(node ast.Node) bool {
		if start, ok := node.(*ast.GoStmt); ok {
			if literal, ok := start.Call.Fun.(*ast.FuncLit); ok {
				e.call(literal.Body, "Begin")
			}
		}
		if field, ok := node.(*ast.KeyValueExpr); ok {
			if literal, ok := field.Value.(*ast.FuncLit); ok {
				e.call(literal.Body, "CalledBack")
			}
		}
		if function, ok := node.(*ast.FuncDecl); ok && function.Name.Name == "MakeService" && function.Body != nil {
			// The course's labrpc has been copied by many others. A failure shows the variables of its servers.
			if names := parameters(function); len(names) == 1 && names[0] != "_" {
				e.insert(function.Body.Lbrace+1, fmt.Sprintf(` labsnode.Watch("", %s); `, names[0]))
			}
		}
		return true
	})
	e.announceLimit(file)
	e.disableDetector(file)
	e.chargeSaves(file)
	if isNative {
		return
	}
	for _, spec := range file.Imports {
		switch name := strings.Trim(spec.Path.Value, "\"`"); {
		case name == "os/exec":
			e.replace(spec.Path, fmt.Sprintf("%q", module+"/labsexec"))
		case name == "net" || strings.HasPrefix(name, "net/"):
			e.insert(file.Name.End(), fmt.Sprintf("; import _ %q", module+"/labssockets"))
		}
	}
	e.supplyShutdown(file, module)
}

// chargeSaves lets the course's persister take time, before it takes its lock and before the save is noted.
func (e *editor) chargeSaves(file *ast.File) {
	for _, method := range functionsOf(file) {
		if kindOf(method) != "save" || !isIn(method.Name.Name, "Save SaveRaftState SaveStateAndSnapshot") {
			continue
		}
		receiver, names := method.Recv.List[0].Type.(*ast.StarExpr), parameters(method)
		if lastName(receiver.X) == "Persister" && len(names) > 0 && names[0] != "_" {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(" labsnode.Saving(%s); ", names[0]))
		}
	}
}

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
	for _, function := range functionsOf(file) {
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

// supplyShutdown leads syscall.Shutdown and its constants to src/languages/go/guest/test-sockets. With a patch of package syscall, Go
// would compile nearly all of its library a second time.
func (e *editor) supplyShutdown(file *ast.File, module string) {
	// How the file names package syscall: empty after an import with a dot.
	prefix, isUsed := "", false
	ast.Inspect(file, func(node ast.Node) bool {
		switch memberOf(file, "syscall", node) {
		case "Shutdown", "SHUT_RD", "SHUT_WR", "SHUT_RDWR":
			isUsed = true
			if selector, ok := node.(*ast.SelectorExpr); ok {
				prefix = e.text(selector.X) + "."
				e.replace(selector.X, "labssockets")
			} else {
				e.insert(node.Pos(), "labssockets.")
			}
		}
		return true
	})
	if isUsed {
		e.insert(file.Name.End(), fmt.Sprintf("; import labssockets %q", module+"/labssockets"))
		e.insert(file.Decls[len(file.Decls)-1].End(), "; var _ "+prefix+"Errno")
	}
}
