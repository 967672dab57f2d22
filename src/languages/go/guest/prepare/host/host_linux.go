package host

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// For the native machine the tool is a process in the module's folder. host_js.go describes the functions.
var input struct {
	Request map[string]interface{}
	Library string
	// The text of a file → the text that is read instead.
	Substitutes map[string]string
}

func init() {
	if err := json.NewDecoder(os.Stdin).Decode(&input); err != nil {
		panic(err)
	}
}

func Text(name string) string {
	text, _ := input.Request[name].(string)
	return text
}

func List(name string) (all []string) {
	list, _ := input.Request[name].([]interface{})
	for _, each := range list {
		all = append(all, each.(string))
	}
	return all
}

func Flag(name string) bool { return input.Request[name] == true }

// Answer prints a row as a line of JSON, with each cell in Base64.
func Answer(table string, row ...interface{}) {
	cells := [][]byte{[]byte(table)}
	for _, cell := range row {
		cells = append(cells, []byte(cell.(string)))
	}
	json.NewEncoder(os.Stdout).Encode(cells)
}

func ReadFolder(path string) (entries []Entry) {
	found, err := os.ReadDir(filepath.Clean(path))
	requireRead(path, err)
	for _, each := range found {
		entries = append(entries, Entry{each.Name(), each.IsDir(), each.Type().IsRegular()})
	}
	return entries
}

func ReadFile(path string) []byte {
	source, err := os.ReadFile(path)
	requireRead(path, err)
	if substitute, has := input.Substitutes[string(source)]; has {
		return []byte(substitute)
	}
	return source
}

func requireRead(path string, err error) {
	if err != nil {
		Answer("unreadable", path)
		panic(err)
	}
}

func IsFolder(path string) bool { return isFolder(filepath.Join(".", path)) }

func IsStandardPackage(name string) bool { return isFolder(filepath.Join(input.Library, name)) }

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func FullPath(path string) string {
	full, _ := filepath.Abs(path)
	return full
}
