package host

import (
	"strconv"
	"strings"
	"syscall/js"
)

var host = js.Global().Get("host")

// Text returns a field of the request; "" if it is absent.
func Text(name string) string {
	if value := host.Get("request").Get(name); value.Truthy() {
		return value.String()
	}
	return ""
}

// List returns a field of the request that is a list.
func List(name string) []string {
	list, all := host.Get("request").Get(name), []string{}
	for i := 0; list.Truthy() && i < list.Length(); i++ {
		all = append(all, list.Get(strconv.Itoa(i)).String())
	}
	return all
}

// Flag tells whether a field of the request is true.
func Flag(name string) bool { return host.Get("request").Get(name).Truthy() }

// Answer adds a row to a table of the answer.
func Answer(table string, row ...interface{}) {
	host.Call("answer", append([]interface{}{table}, row...)...)
}

// ReadFolder returns the entries of a folder, in the order of their names.
func ReadFolder(path string) []Entry {
	entries := []Entry{}
	for _, each := range strings.Split(host.Call("readFolder", path).String(), "/")[1:] {
		entries = append(entries, Entry{each[1:], each[0] == 'd', each[0] == 'f'})
	}
	return entries
}

// ReadFile ends the program if the file cannot be read.
func ReadFile(path string) []byte {
	content := host.Call("readFile", path)
	source := make([]byte, content.Length())
	js.CopyBytesToGo(source, content)
	return source
}

// IsFolder follows links.
func IsFolder(path string) bool { return host.Call("isFolder", path).Bool() }

// IsStandardPackage tells whether Go's library has a folder for an import path.
func IsStandardPackage(name string) bool { return host.Call("isStandardPackage", name).Bool() }

// FullPath is the absolute path of a file, as the user's system writes it.
func FullPath(path string) string { return host.Call("fullPath", path).String() }
