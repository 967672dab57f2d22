// Package host has the request, reads the files and takes the answer (src/languages/go/build/run-tool.ts). Paths are relative
// to the module, and have slashes on every system.
package host

// An Entry is a name in a folder. A link is neither a folder nor a file.
type Entry struct {
	Name             string
	IsFolder, IsFile bool
}
