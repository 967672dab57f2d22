package main

import (
	"fmt"
	"go/ast"
	"strings"
)

// Functions of package syscall that reach any address or descriptor, or another process.
const rawCalls = "Syscall Syscall6 RawSyscall RawSyscall6 AllThreadsSyscall AllThreadsSyscall6 PtraceAttach"

// placeInRun lets stacks and runtime.Caller name a file by the path at which a native run finds it, wherever the module
// really is. It must be the last insertion after the package's name.
func (e *editor) placeInRun(file *ast.File, path string) {
	// Such a path would end the comment that names it.
	if strings.ContainsAny(path, "*\n") {
		return
	}
	at := e.files.Position(file.Name.End())
	e.insert(file.Name.End(), fmt.Sprintf("/*line %s:%d:%d*/", path, at.Line, at.Column))
}

// isNativeEscape tells whether a member of Go's library gets around the language in a native program.
func isNativeEscape(path, name string) bool {
	return path == "syscall" && isIn(name, rawCalls) || path == "plugin" && name == "Open" ||
		path == "runtime/debug" && name == "WriteHeapDump"
}
