package main

import (
	"strconv"
	"strings"
	"syscall/js"
)

// host has the request, reads the files and takes the answer (src/submission/go/run-tool.ts). Paths in this program have
// slashes on every system.
var host = js.Global().Get("host")

// The three kinds of fields of the request.

func textField(name string) string {
	if value := host.Get("request").Get(name); value.Truthy() {
		return value.String()
	}
	return ""
}

func listField(name string) []string {
	list, all := host.Get("request").Get(name), []string{}
	for i := 0; list.Truthy() && i < list.Length(); i++ {
		all = append(all, list.Get(strconv.Itoa(i)).String())
	}
	return all
}

func flagField(name string) bool { return host.Get("request").Get(name).Truthy() }

// answer adds a row to a table of the answer.
func answer(table string, row ...interface{}) {
	host.Call("answer", append([]interface{}{table}, row...)...)
}

// An entry of a folder. A link is neither a folder nor a file.
type entry struct {
	name             string
	isFolder, isFile bool
}

// readFolder returns the entries of a folder of the module, in the order of their names.
func readFolder(path string) []entry {
	entries := []entry{}
	for _, each := range strings.Split(host.Call("readFolder", path).String(), "/")[1:] {
		entries = append(entries, entry{each[1:], each[0] == 'd', each[0] == 'f'})
	}
	return entries
}

func readFile(path string) []byte {
	content := host.Call("readFile", path)
	source := make([]byte, content.Length())
	js.CopyBytesToGo(source, content)
	return source
}

func isFolder(path string) bool { return host.Call("isFolder", path).Bool() }

func isStandardPackage(name string) bool { return host.Call("isStandardPackage", name).Bool() }

// fullPath is the path of a file of the module as the user's system writes it.
func fullPath(path string) string { return host.Call("fullPath", path).String() }
