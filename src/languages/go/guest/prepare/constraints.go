package main

import (
	"go/build/constraint"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"prepare/host"
)

// The suffixes that Go knows in names of files.
const (
	knownSystems    = "aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris wasip1 windows zos"
	knownProcessors = "386 amd64 amd64p32 arm armbe arm64 arm64be loong64 mips mipsle mips64 mips64le mips64p32 mips64p32le " +
		"ppc ppc64 ppc64le riscv riscv64 s390 s390x sparc sparc64 wasm"
)

// isFor tells whether Go compiles a file for a system, as MatchFile of go/build does. That package would double the time
// in which this tool compiles. In doubt the answer is true, which leaves the choice to the go command.
func isFor(system [2]string, path string, tags ...string) bool {
	isInDoubt := false
	isSet := func(tag string) bool {
		if release, err := strconv.Atoi(strings.TrimPrefix(tag, "go1.")); err == nil && strings.HasPrefix(tag, "go1.") {
			installed, err := strconv.Atoi(host.Text("GoMinor"))
			return err != nil || release <= installed
		}
		if isIn(tag, strings.Join(append([]string{system[0], system[1], "gc"}, tags...), " ")) {
			return true
		}
		// The toolchain sets tags such as goexperiment.arenas and amd64.v1.
		isInDoubt = isInDoubt || strings.Contains(tag, ".")
		return tag == "unix" && isIn(system[0], "linux darwin")
	}
	for _, tag := range tagsInName(filepath.Base(path)) {
		if !isSet(tag) {
			return false
		}
	}
	matches := true
	for _, expression := range constraintsIn(host.ReadFile(path)) {
		matches = expression.Eval(isSet) && matches
	}
	return matches || isInDoubt
}

func isIn(word, list string) bool {
	return word != "" && strings.Contains(" "+list+" ", " "+word+" ")
}

// tagsInName returns linux and arm64 for log_linux_arm64_test.go.
func tagsInName(name string) []string {
	words := strings.Split(strings.TrimSuffix(strings.SplitN(name, ".", 2)[0], "_test"), "_")[1:]
	switch n := len(words); {
	case n >= 2 && isIn(words[n-2], knownSystems) && isIn(words[n-1], knownProcessors):
		return words[n-2:]
	case n >= 1 && isIn(words[n-1], knownSystems+" "+knownProcessors):
		return words[n-1:]
	}
	return nil
}

// constraintsIn returns the //go:build line of a file, or else its +build lines. These need an empty line after them.
func constraintsIn(source []byte) (older []constraint.Expr) {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.PackageClauseOnly|parser.ParseComments)
	if err != nil {
		return nil
	}
	isHeader := true
	for _, group := range file.Comments {
		for _, comment := range group.List {
			isHeader = isHeader && strings.HasPrefix(comment.Text, "//") && group != file.Doc
			expression, err := constraint.Parse(comment.Text)
			switch {
			case err != nil || comment.Pos() > file.Package:
			case constraint.IsGoBuild(comment.Text):
				return []constraint.Expr{expression}
			case isHeader:
				older = append(older, expression)
			}
		}
	}
	return older
}
