package main

import (
	"path/filepath"
	"regexp"
	"strings"
)

// A package is compiled as for the first of these systems that it has files for. The order is the same on every machine,
// and begins with the system on which courses grade.
var systems = [][2]string{{"linux", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}}

var webAssembly = [2]string{"js", "wasm"}

// isWanted tells whether a file of the module is compiled, whatever Go would choose for WebAssembly.
func (p *preparation) isWanted(path string) bool {
	if p.IsNative && !p.isChosen[filepath.Dir(path)] {
		return !strings.HasSuffix(path, "_test.go") || filepath.Dir(path) == p.Parts[0]
	}
	if p.isChosen[filepath.Dir(path)] || strings.HasSuffix(path, "_test.go") {
		return p.isChosen[path]
	}
	system := webAssembly
	if p.TakesSystemFiles {
		system = p.of(filepath.Dir(path)).system
	}
	return isFor(system, path, p.Tags...)
}

// systemOf finds the system for which a package has files that Go leaves out for WebAssembly.
func systemOf(paths []string) [2]string {
	others := []string{}
	for _, path := range paths {
		if !isFor(webAssembly, path) {
			others = append(others, path)
		}
	}
	for _, system := range systems {
		for _, path := range others {
			if isFor(system, path) {
				return system
			}
		}
	}
	return webAssembly
}

var constraintLine = regexp.MustCompile(`(?m)^//(go:build| ?\+build) .*`)

// forAllSystems returns a path and a text with which Go compiles a file for every system.
func forAllSystems(path string, source []byte) (string, []byte) {
	suffix := ".go"
	if strings.HasSuffix(path, "_test.go") {
		suffix = "_test.go"
	}
	return strings.TrimSuffix(path, suffix) + "_labs" + suffix, constraintLine.ReplaceAll(source, nil)
}
