package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"prepare/host"
)

// prepare changes a file's text, and returns what it imports. A file that does not parse is no error here: the
// compiler explains that better, once it can find the file's imports.
func (p *preparation) prepare(path string, source []byte) (changed []byte, imports []string, err error) {
	source = withoutLineDirectives(source)
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.ParseComments)
	isBroken := err != nil
	if isBroken {
		if file, err = parser.ParseFile(files, path, source, parser.ImportsOnly); err != nil {
			return source, nil, nil
		}
	}
	e := editor{files: files, source: source, inserts: map[int]string{}}
	for _, spec := range file.Imports {
		name, _ := strconv.Unquote(spec.Path.Value)
		if own := p.withModule(filepath.Dir(path), name); own != name {
			e.replace(spec.Path, strconv.Quote(own))
			name = own
		}
		if name == "C" && !p.mayLeaveGo(path) {
			return nil, nil, fmt.Errorf("%s: a submission cannot use C", files.Position(spec.Pos()))
		}
		imports = append(imports, name)
	}
	if isBroken {
		return e.apply(), imports, nil
	}
	if root := host.Text("PlainRoot"); root != "" {
		e.placeInRun(file, filepath.Join(root, path))
		return e.apply(), imports, nil
	}
	e.addTicks(file, p.callsAround(path, source))
	e.addReturns(file)
	if p.GoTest != "" {
		e.forGoTest(file, p.Module, p.IsNative)
		if p.IsNative {
			// The plan of a run leaves out the tester's files. So a seed's run does not depend on who names these.
			e.addSites(file, path, bytes.Join([][]byte{p.of(filepath.Dir(path)).text, source}, nil))
			e.markSleeps(file, path)
			e.markCrashes(file)
		}
		e.addNotes(file)
		e.supplyMachine(file, p.IsNative)
		e.importNode(file, p.Module)
		if p.IsNative {
			e.placeInRun(file, "/src/"+path)
		}
		return e.apply(), imports, nil
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if strings.HasPrefix(comment.Text, "//go:embed") {
				return nil, nil, fmt.Errorf("%s: a submission cannot embed files", files.Position(comment.Pos()))
			}
		}
	}
	e.addYields(file)
	e.addSites(file, path, p.of(filepath.Dir(path)).text)
	if folder := filepath.Dir(path); folder == "raft" || folder == "tester1" {
		e.watchPersister(file)
	}
	if p.IsStandalone {
		e.watchVariables(file)
	}
	p.forTester(&e, path, file)
	e.disableDetector(file)
	e.registerCounters(file, filepath.Dir(path), p.of(filepath.Dir(path)))
	p.connect(&e, file)
	if filepath.Dir(path) == p.ObservedRaft {
		e.observeRaft(file, p.constructors[p.ObservedRaft])
	}
	if number := shards[filepath.Dir(path)]; number != "" {
		e.fixShards(file, number)
	}
	p.adaptConstructors(&e, filepath.Dir(path), file)
	e.supplyMachine(file, false)
	e.importNode(file, p.Module)
	return e.apply(), imports, nil
}

// importNode comes after all insertions that call our package node.
func (e *editor) importNode(file *ast.File, module string) {
	// Also where nothing calls it: that package must be initialized before the submission's.
	name := "_"
	for _, text := range e.inserts {
		if strings.Contains(text, "labsnode.") {
			name = "labsnode"
		}
	}
	e.insert(file.Name.End(), fmt.Sprintf("; import %s %q", name, module+"/labsnode"))
}

// withoutLineDirectives makes ordinary comments of `//line file:1`, after which messages and stacks would name any file.
func withoutLineDirectives(source []byte) []byte {
	if !bytes.Contains(source, []byte("/line ")) && !bytes.Contains(source, []byte("*line ")) {
		return source
	}
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, source, nil, scanner.ScanComments)
	for {
		at, kind, text := s.Scan()
		if kind == token.EOF {
			return source
		}
		if kind == token.COMMENT && strings.HasPrefix(text[2:], "line ") {
			source[file.Offset(at)+2] = 'L'
		}
	}
}

// withModule is the path by which a package is imported in a module. Hand-outs until 2020 are none: "../labrpc" is one of
// their own packages, and so is "labrpc".
func (p *preparation) withModule(folder, name string) string {
	own := name
	if strings.HasPrefix(name, ".") {
		own = filepath.Join(folder, name)
	} else if host.IsStandardPackage(name) || !host.IsFolder(name) || p.isOfOtherModule(name) {
		return name
	}
	return p.Module + "/" + own
}

// disableDetector makes plain locks of those of go-deadlock. Its stack trace at every Lock would take most of a test's
// time, and the simulator reports deadlocks itself.
func (e *editor) disableDetector(file *ast.File) {
	for _, spec := range file.Imports {
		if spec.Path.Value == `"github.com/sasha-s/go-deadlock"` {
			e.insert(file.Name.End(), "; import labsdeadlock "+spec.Path.Value)
			e.insert(file.Decls[len(file.Decls)-1].End(), "; func init() { labsdeadlock.Opts.Disable = true }")
			return
		}
	}
}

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
