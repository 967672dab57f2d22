package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"strings"
)

// The methods that the course's persister has had in any year.
const persisterMethods = "Copy Checkpoint Save SaveRaftState SaveStateAndSnapshot ReadRaftState ReadSnapshot RaftStateSize SnapshotSize"

// forTester makes the changes for a lab whose servers the course's tester starts and connects with labrpc.
func (p *preparation) forTester(e *editor, path string, file *ast.File) {
	if p.IsStandalone || p.Parts[0] == "mr" {
		return
	}
	e.registerEarly(file, p.of(filepath.Dir(path)).text)
	e.declareStructs(file)
	p.watchPackageVariables(e, path, file)
}

// declareStructs lets labrpc find the handler that a call names (labrpc/call-types.go).
func (e *editor) declareStructs(file *ast.File) {
	pointers := ""
	for _, decl := range file.Decls {
		types, ok := decl.(*ast.GenDecl)
		for i := 0; ok && i < len(types.Specs); i++ {
			if spec, ok := types.Specs[i].(*ast.TypeSpec); ok && spec.TypeParams == nil && spec.Name.Name != "_" {
				if _, isStruct := spec.Type.(*ast.StructType); isStruct {
					pointers += "(*" + spec.Name.Name + ")(nil), "
				}
			}
		}
	}
	if pointers != "" {
		e.insert(file.Decls[len(file.Decls)-1].End(), "; func init() { labsnode.Declares("+pointers+") }")
	}
}

// watchPersister lets every method that changes a persister tell the disk, in the end. A method that a student has added
// to the course's file reports its caller.
func (e *editor) watchPersister(file *ast.File) {
	for _, method := range functionsOf(file) {
		if method.Recv.NumFields() == 0 || len(method.Recv.List[0].Names) == 0 {
			continue
		}
		if star, ok := method.Recv.List[0].Type.(*ast.StarExpr); !ok || lastName(star.X) != "Persister" {
			continue
		}
		receiver := method.Recv.List[0].Names[0].Name
		name := method.Name.Name
		isOriginal := isIn(name, persisterMethods)
		isReplaced := filepath.Base(e.files.Position(file.Pos()).Filename) == "persister.go"
		// A helper of the other methods would go away together with its calls.
		if isReplaced && !isOriginal && name != "String" && !bytes.Contains(e.source, []byte("."+name+"(")) {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(` labsnode.ReliesOnChange("persister.go", "the Persister has the added method %s", 1); `, name))
		}
		if strings.HasPrefix(name, "Save") || !isOriginal && assignsTo(method.Body, receiver) {
			e.insert(method.Body.Lbrace+1, fmt.Sprintf(" defer %s.labsSaved(); ", receiver))
		}
	}
}

func assignsTo(body *ast.BlockStmt, receiver string) bool {
	return contains(body, func(node ast.Node) bool {
		if assignment, ok := node.(*ast.AssignStmt); ok {
			for _, target := range assignment.Lhs {
				if selector, ok := target.(*ast.SelectorExpr); ok && isName(selector.X, receiver) {
					return true
				}
			}
		}
		return false
	})
}

func isName(expression ast.Expr, name string) bool {
	identifier, ok := expression.(*ast.Ident)
	return ok && identifier.Name == name
}

// registerEarly makes types known at the start that a function registers, such as StartKVServer: where the tester has one
// process, clerks and restarted servers have them from there.
func (e *editor) registerEarly(file *ast.File, packageText []byte) {
	calls := ""
	ast.Inspect(file, func(node ast.Node) bool {
		if function, ok := node.(*ast.FuncDecl); ok {
			// Nothing calls a private function whose name appears only once.
			name := function.Name.Name
			return function.Name.IsExported() || bytes.Count(packageText, []byte(name)) > 1+strings.Count(function.Doc.Text(), name)
		}
		if loop, ok := node.(*ast.RangeStmt); ok && len(loop.Body.List) == 1 && loop.Tok == token.DEFINE {
			if only, ok := loop.Body.List[0].(*ast.ExprStmt); ok && registers(only.X) && isSelfContained(loop, file.Scope) {
				calls += e.text(loop) + "; "
			}
		}
		if registers(node) && isSelfContained(node, file.Scope) {
			calls += e.text(node) + "; "
		}
		return true
	})
	if calls != "" {
		e.insert(file.Decls[len(file.Decls)-1].End(), "; func init() { if !labsnode.HasOwnProcesses.Holds() { "+calls+"} }")
	}
}

func registers(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return false
	}
	selector, ok := call.Fun.(*ast.SelectorExpr)
	return ok && strings.HasPrefix(selector.Sel.Name, "Register") && isPackage(selector.X, "labgob", "gob")
}

// isSelfContained tells whether code means the same outside of its function.
func isSelfContained(code ast.Node, scope *ast.Scope) bool {
	return !contains(code, func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		return ok && name.Obj != nil && scope.Lookup(name.Name) != name.Obj && !isDeclaredWithin(name, code)
	})
}

// awaitService lets a send on applyCh last until the service has the message (labsTaken in raft-observed).
func (e *editor) awaitService(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		for _, statement := range statementsOf(node) {
			if send, ok := statement.(*ast.SendStmt); ok {
				e.wrap(send, "{ labsTo := ", "; if labsDone != nil { <-labsDone } }")
				e.insert(send.Arrow, "; labsDone := labsTaken(labsTo); labsTo ")
			}
		}
		return true
	})
}

// observeRaft lets Raft's constructor and Snapshot begin with calls of ours (raft-observed).
func (e *editor) observeRaft(file *ast.File, constructor string) {
	for _, function := range functionsOf(file) {
		names := parameters(function)
		if function.Name.Name == constructor && function.Recv == nil && len(names) >= 4 {
			persister, applyCh := observedArguments(function)
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" %s = labsObserve(%s, %[1]s); ", applyCh, persister))
		}
		if function.Name.Name == "Snapshot" && function.Recv != nil && len(names) == 2 {
			e.insert(function.Body.Lbrace+1, fmt.Sprintf(" labsObserveSnapshot(%s, %s); ", names[0], names[1]))
		}
	}
	e.awaitService(file)
}

// observedArguments finds the persister and applyCh among the parameters of Raft's constructor by their types. If a type has an
// unknown name, the hand-out's position counts.
func observedArguments(constructor *ast.FuncDecl) (persister, applyCh string) {
	var persisters, channels []string
	for _, field := range constructor.Type.Params.List {
		for _, name := range field.Names {
			if star, ok := field.Type.(*ast.StarExpr); ok && lastName(star.X) == "Persister" {
				persisters = append(persisters, name.Name)
			} else if lastName(field.Type) == "Persister" {
				persisters = append(persisters, "labsPersisterIn("+name.Name+")")
			} else if channel, ok := field.Type.(*ast.ChanType); ok && lastName(channel.Value) == "ApplyMsg" {
				channels = append(channels, name.Name)
			}
		}
	}
	names := parameters(constructor)
	return append(persisters, names[2])[0], append(channels, names[3])[0]
}
