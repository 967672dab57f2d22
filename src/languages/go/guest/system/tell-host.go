package node

import (
	"os"
	"runtime"
	"syscall"
	"syscall/js"
)

// The machine hears who ends the process, and what it has lacked (src/languages/go/wasm/machine/test-reports.ts).
// The file's name sorts after system.go, which sets os.LabsExit.
func init() {
	process, exit := js.Global().Get("process"), os.LabsExit
	syscall.LabsLacks = func(what string) { process.Call("labsReport", "lacks", what) }
	os.LabsExit = func() {
		stack := make([]byte, 32<<10)
		stack = stack[:runtime.Stack(stack, false)]
		process.Call("labsReport", "exiting", string(stack))
		exit()
		process.Call("labsReport", "exit", string(stack))
	}
}
