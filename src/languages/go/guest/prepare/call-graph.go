package main

import (
	"bytes"
	"path/filepath"
)

// A callGraph has the names that each function of a package calls. It is read from the text, and methods of one name count
// as one: a wrong guess only adds a call of Recur.
type callGraph map[string][]string

// By folder.
var callGraphs = map[string]callGraph{}

// callsAround returns the graph of a file's package. Test files join it one by one.
func (p *preparation) callsAround(path string, source []byte) callGraph {
	folder := filepath.Dir(path)
	if folder == "." {
		folder = ""
	}
	if callGraphs[folder] == nil {
		callGraphs[folder] = callGraph{}
		callGraphs[folder].add(p.of(folder).text)
	}
	if !isSource(path) {
		callGraphs[folder].add(source)
	}
	return callGraphs[folder]
}

func (graph callGraph) add(text []byte) {
	for _, function := range bytes.Split(text, []byte("\nfunc "))[1:] {
		if names := calledNames(function); len(names) > 0 {
			graph[names[0]] = append(graph[names[0]], names[1:]...)
		}
	}
}

// calledNames returns the words before opening parentheses, outside of line comments.
func calledNames(text []byte) (names []string) {
	start, dots, isComment := 0, 0, false
	for i, c := range text {
		if c == '_' || c >= 0x80 || '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z' {
			continue
		}
		isComment = isComment && c != '\n' || c == '/' && i > 0 && text[i-1] == '/'
		if c == '(' && start < i && !isComment {
			// A method that calls its namesake in a field, as in rf.log.at, only forwards.
			if name := string(text[start:i]); dots < 2 || len(names) == 0 || name != names[0] {
				names = append(names, name)
			}
		}
		if dots++; c != '.' {
			dots = 0
		}
		start = i + 1
	}
	return names
}

func (graph callGraph) isRecursive(function string) bool {
	seen := map[string]bool{}
	for open := []string{function}; len(open) > 0 && !seen[function]; open = open[1:] {
		for _, name := range graph[open[0]] {
			if graph[name] != nil && !seen[name] {
				seen[name] = true
				open = append(open, name)
			}
		}
	}
	return seen[function]
}
