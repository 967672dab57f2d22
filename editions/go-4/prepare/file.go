package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"path/filepath"
	"sort"
	"strconv"
	"strings"

	"prepare/host"
)

// prepare changes a file's text, and returns what it imports. A file that does not parse is no error here: the
// compiler explains that better.
func (p *preparation) prepare(path string, source []byte) (changed []byte, imports []string, err error) {
	source = withoutLineDirectives(source)
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.ParseComments)
	if err != nil {
		return source, nil, nil
	}
	e := editor{files: files, source: source, inserts: map[int]string{}}
	for _, spec := range file.Imports {
		name, _ := strconv.Unquote(spec.Path.Value)
		if own := p.withModule(filepath.Dir(path), name); own != name {
			e.replace(spec.Path, strconv.Quote(own))
			name = own
		}
		if name == "C" {
			return nil, nil, fmt.Errorf("%s: a submission cannot use C", files.Position(spec.Pos()))
		}
		imports = append(imports, name)
	}
	if p.GoTest != "" {
		e.forGoTest(file, p.Module)
		e.supplyMachine(file)
		return e.withNode(file, source, p.Module), imports, nil
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if strings.HasPrefix(comment.Text, "//go:embed") {
				return nil, nil, fmt.Errorf("%s: a submission cannot embed files", files.Position(comment.Pos()))
			}
		}
	}
	e.addTicks(file)
	e.addSites(file, path, p.of(filepath.Dir(path)).text)
	if filepath.Dir(path) != "mr" && !p.IsStandalone {
		e.ownSeeds(file)
	}
	if folder := filepath.Dir(path); folder == "raft" || folder == "tester1" {
		e.watchPersister(file)
	}
	if p.IsStandalone {
		e.watchVariables(file)
	}
	e.registerEarly(file)
	e.disableDetector(file)
	e.registerCounters(file, p.of(filepath.Dir(path)).text)
	if filepath.Dir(path) == "mr" {
		e.replaceNetwork(file, p.Module)
	}
	if filepath.Dir(path) == p.ObservedRaft {
		e.observeRaft(file, p.constructors[p.ObservedRaft])
	}
	if number := shards[filepath.Dir(path)]; number != "" {
		e.fixShards(file, number)
	}
	p.adaptConstructors(&e, filepath.Dir(path), file)
	e.supplyMachine(file)
	return e.withNode(file, source, p.Module), imports, nil
}

// withNode returns the changed text, which imports our package node.
func (e *editor) withNode(file *ast.File, source []byte, module string) []byte {
	// Also where nothing calls it: that package must be initialized before the submission's.
	name := "_"
	if e.callsNode {
		name = "labsnode"
	}
	e.insert(file.Name.End(), fmt.Sprintf("; import %s %q", name, module+"/labsnode"))
	return e.apply(source)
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

// An editor collects insertions by their place in the text.
type editor struct {
	files   *token.FileSet
	source  []byte
	inserts map[int]string
	// Something that was inserted calls a function of our package node.
	callsNode bool
}

func (e *editor) insert(at token.Pos, text string) {
	e.inserts[e.files.Position(at).Offset] += text
}

func (e *editor) replace(node ast.Node, text string) {
	e.insert(node.Pos(), text+" /*")
	e.insert(node.End(), "*/")
}

// addTicks puts a tick into every loop that may wait for something by looking at it.
func (e *editor) addTicks(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		if loop, ok := node.(*ast.ForStmt); ok && (loop.Post == nil || loop.Cond == nil) {
			e.insert(loop.Body.Lbrace+1, " labsnode.Tick(); ")
			e.callsNode = true
		}
		if clause, ok := node.(*ast.CommClause); ok {
			if _, ok := clause.Comm.(*ast.SendStmt); ok {
				e.insert(clause.Colon+1, " labsnode.Yield(); ")
				e.callsNode = true
			}
		}
		if block, ok := node.(*ast.BlockStmt); ok {
			for _, statement := range block.List {
				if send, ok := statement.(*ast.SendStmt); ok {
					e.insert(send.End(), "; labsnode.Yield()")
					e.callsNode = true
				}
			}
		}
		return true
	})
}

// ownSeeds gives each server random numbers of its own where a seed says nothing of the server, as the second does in which it
// starts: rand.Seed(time.Now().Unix()). In the course's one process all servers draw from what was seeded, one after the other.
func (e *editor) ownSeeds(file *ast.File) {
	inspect := func(in ast.Node, function string) {
		ast.Inspect(in, func(node ast.Node) bool {
			call, ok := node.(*ast.CallExpr)
			if !ok || len(call.Args) != 1 {
				return true
			}
			selector, ok := call.Fun.(*ast.SelectorExpr)
			if ok && selector.Sel.Name == function && isPackage(selector.X, "rand") && isConstant(call.Args[0], file.Scope) {
				e.insert(call.Args[0].Pos(), "labsnode.OwnSeed(")
				e.insert(call.Args[0].End(), ")")
				e.callsNode = true
			}
			return true
		})
	}
	inspect(file, "Seed")
	for _, decl := range file.Decls {
		if variables, ok := decl.(*ast.GenDecl); ok {
			inspect(variables, "NewSource")
		}
	}
}

// replaceNetwork gives the file our package in place of Go's network packages, under the same names.
func (e *editor) replaceNetwork(file *ast.File, module string) {
	for _, spec := range file.Imports {
		name := map[string]string{`"net"`: "net", `"net/http"`: "http", `"net/rpc"`: "rpc"}[spec.Path.Value]
		if name == "" {
			continue
		}
		if spec.Name != nil {
			name = ""
		}
		e.replace(spec.Path, fmt.Sprintf("%s %q", name, module+"/labsnet"))
	}
}

// watchPersister lets every method that changes a persister tell the disk, in the end.
func (e *editor) watchPersister(file *ast.File) {
	for _, decl := range file.Decls {
		method, ok := decl.(*ast.FuncDecl)
		if !ok || method.Recv == nil || method.Body == nil || len(method.Recv.List) == 0 || len(method.Recv.List[0].Names) == 0 {
			continue
		}
		star, ok := method.Recv.List[0].Type.(*ast.StarExpr)
		if !ok {
			continue
		}
		receiver := method.Recv.List[0].Names[0].Name
		if name, ok := star.X.(*ast.Ident); ok && name.Name == "Persister" && assignsTo(method.Body, receiver) {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(" defer %s.labsSaved(); ", receiver))
		}
	}
}

func assignsTo(body *ast.BlockStmt, receiver string) bool {
	found := false
	ast.Inspect(body, func(node ast.Node) bool {
		if assignment, ok := node.(*ast.AssignStmt); ok {
			for _, target := range assignment.Lhs {
				selector, ok := target.(*ast.SelectorExpr)
				if !ok {
					continue
				}
				if name, ok := selector.X.(*ast.Ident); ok && name.Name == receiver {
					found = true
				}
			}
		}
		return true
	})
	return found
}

// registerEarly makes types known at the start that a function registers, such as StartKVServer: in the course's one process
// the clerks, which never call it, have them from there.
func (e *editor) registerEarly(file *ast.File) {
	calls := ""
	ast.Inspect(file, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) != 1 {
			return true
		}
		if selector, ok := call.Fun.(*ast.SelectorExpr); !ok || selector.Sel.Name != "Register" || !isPackage(selector.X, "labgob", "gob") {
			return true
		}
		if isConstant(call.Args[0], file.Scope) {
			calls += e.text(call) + "; "
		}
		return true
	})
	if calls != "" {
		e.insert(file.Decls[len(file.Decls)-1].End(), "; func init() { "+calls+"}")
	}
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

func isPackage(expression ast.Expr, names ...string) bool {
	identifier, ok := expression.(*ast.Ident)
	for _, name := range names {
		if ok && identifier.Obj == nil && identifier.Name == name {
			return true
		}
	}
	return false
}

// isConstant tells whether an expression means the same outside of its function.
func isConstant(expression ast.Expr, scope *ast.Scope) bool {
	constant := true
	ast.Inspect(expression, func(node ast.Node) bool {
		if identifier, ok := node.(*ast.Ident); ok && identifier.Obj != nil && scope.Lookup(identifier.Name) != identifier.Obj {
			constant = false
		}
		return constant
	})
	return constant
}

// observeRaft lets Raft's constructor and Snapshot begin with calls of ours (raft-observed).
func (e *editor) observeRaft(file *ast.File, constructor string) {
	for _, decl := range file.Decls {
		function, ok := decl.(*ast.FuncDecl)
		if !ok || function.Body == nil {
			continue
		}
		names := parameters(function)
		if function.Name.Name == constructor && function.Recv == nil && len(names) >= 4 {
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" %s = labsObserve(%s, %s); ", names[3], names[2], names[3]))
		}
		if function.Name.Name == "Snapshot" && function.Recv != nil && len(names) == 2 {
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" labsObserveSnapshot(%s, %s); ", names[0], names[1]))
		}
	}
}

func parameters(function *ast.FuncDecl) []string {
	names := []string{}
	for _, field := range function.Type.Params.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func (e *editor) apply(source []byte) []byte {
	places := make([]int, 0, len(e.inserts))
	for place := range e.inserts {
		places = append(places, place)
	}
	sort.Ints(places)
	var changed []byte
	at := 0
	for _, place := range places {
		changed = append(append(changed, source[at:place]...), e.inserts[place]...)
		at = place
	}
	return append(changed, source[at:]...)
}
