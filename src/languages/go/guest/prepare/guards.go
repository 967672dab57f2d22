package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"prepare/host"
)

const (
	ownPackages = "labsnode labscanary labssockets labsexec"
	// The part of package unsafe that touches no memory.
	harmless = "Sizeof Alignof Offsetof"
)

// guardStudents names what each of the student's files does to get around the language, and so around a tester in its process.
func (p *preparation) guardStudents() {
	p.isStudents, p.staffs = map[string]bool{}, map[string]*staff{}
	for _, path := range p.StudentFiles {
		p.isStudents[path] = true
	}
	for _, path := range p.StudentFiles {
		refuse := func(line int, what string) { host.Answer("unguarded", path, fmt.Sprint(line), what) }
		switch {
		case foreign[filepath.Ext(path)]:
			refuse(1, "is not Go")
		case !strings.HasSuffix(path, ".go"):
		case !isSource(path):
			refuse(1, "is a test")
		case isIn(filepath.Dir(path), ownPackages):
			refuse(1, "joins a package of labs")
		default:
			files := token.NewFileSet()
			file, err := parser.ParseFile(files, path, host.ReadFile(path), parser.ParseComments)
			if err != nil {
				refuse(1, "cannot be parsed")
				continue
			}
			found := func(node ast.Node, what string) { refuse(files.PositionFor(node.Pos(), false).Line, what) }
			findEscapes(file, found)
			p.staffOf(filepath.Dir(path)).findOverrides(file, found)
		}
	}
}

func findEscapes(file *ast.File, found func(ast.Node, string)) {
	// Local name → path, for Go's library.
	library := map[string]string{}
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		name := filepath.Base(filepath.Clean(path))
		// A path with a star could end the comment into which editor.replace puts it.
		isRefused := path == "syscall/js" || isIn(name, ownPackages) || strings.Contains(path, "*") ||
			strings.HasPrefix(path, "golang.org/x/sys/")
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if isRefused || isIn(path, "unsafe syscall plugin runtime/debug") && name == "." {
			found(spec, "imports "+strconv.Quote(path))
		}
		if host.IsStandardPackage(path) {
			library[name] = path
		}
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			for _, directive := range []string{"//go:linkname", "//go:embed", "//go:wasm"} {
				if strings.HasPrefix(comment.Text, directive) {
					found(comment, "uses "+strings.Fields(comment.Text)[0])
				}
			}
		}
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.Ident:
			if isIn(node.Name, ownPackages) || node.Name == "UnsafePointer" || library["."] != "" && isHook(node.Name) {
				found(node, "uses "+node.Name)
			}
		case *ast.SelectorExpr:
			if from, ok := node.X.(*ast.Ident); ok && library[from.Name] != "" {
				path, name := library[from.Name], node.Sel.Name
				if path == "unsafe" && !isIn(name, harmless) || isHook(name) || isNativeEscape(path, name) {
					found(node, "uses "+path+"."+name)
				}
			}
		}
		return true
	})
}

// isHook tells whether a name of Go's library is one that our patches add, or the way of reflect to any address.
func isHook(name string) bool {
	return strings.HasPrefix(name, "Labs") || name == "NewAt" || name == "SliceAt"
}

// Functions of package syscall that reach any address or descriptor, or another process.
const rawCalls = "Syscall Syscall6 RawSyscall RawSyscall6 AllThreadsSyscall AllThreadsSyscall6 PtraceAttach"

// isNativeEscape tells whether a member of Go's library gets around the language in a native program.
func isNativeEscape(path, name string) bool {
	return path == "syscall" && isIn(name, rawCalls) || path == "plugin" && name == "Open" ||
		path == "runtime/debug" && name == "WriteHeapDump"
}
