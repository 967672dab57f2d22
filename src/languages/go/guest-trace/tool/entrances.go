package main

import (
	"fmt"
	"go/ast"
	"regexp"
	"strings"
)

var constructor = regexp.MustCompile(`^(Make|New|Start)`)

// markEntrance notes a function through which the tester reaches a service, a clerk or a worker. Raft has its notes already.
func (m *marker) markEntrance(function *ast.FuncDecl, isNamedByTester bool) {
	name, kind, receiver := function.Name.Name, "", "0"
	given := namesOf(function.Type.Params)
	switch noted := noteOf(function); {
	case noted == `"make"`:
		m.result = resultOf(function)
		m.insert(function.Body.Lbrace+1, fmt.Sprintf(" defer labsnode.KeepRaft(%s); ", m.results(function)))
		return
	case noted == `"stop"`:
		m.insert(function.Body.Lbrace+1, fmt.Sprintf(" labsnode.Forget(%s); ", m.receiver))
		return
	case noted != "":
		return
	case function.Recv != nil && isNamedByTester:
		kind, receiver = "method", m.receiver
	case function.Recv != nil:
		return
	case constructor.MatchString(name) && (isNamedByTester || name == "MakeRSM"):
		kind, given = "construct", nil
		m.result = resultOf(function)
	case name == "Worker":
		kind, given = "work", nil
	case name == "call" && len(given) == 3 && function.Type.Results.NumFields() == 1:
		kind = "call"
	default:
		return
	}
	results := m.results(function)
	if kind == "call" {
		results += given[2]
	}
	m.insert(function.Body.Lbrace+1, fmt.Sprintf(" labsnode.Enter(%q, %q, %s, %s); defer labsnode.Leave(%[1]q, %[5]s); ",
		kind, name, receiver, strings.Join(given, ", "), results))
}

func noteOf(function *ast.FuncDecl) string {
	for _, statement := range function.Body.List {
		if call, ok := statement.(*ast.ExprStmt); ok && ourCall(call) == "Note" {
			return call.X.(*ast.CallExpr).Args[0].(*ast.BasicLit).Value
		}
	}
	return ""
}

// resultOf returns the variable that a function returns at its end, by itself or by its address, or nil.
func resultOf(function *ast.FuncDecl) *ast.Object {
	for _, statement := range function.Body.List {
		if last, ok := statement.(*ast.ReturnStmt); ok && len(last.Results) > 0 {
			result := last.Results[0]
			// A service of 2026 returns a list of itself and its Raft.
			if list, ok := result.(*ast.CompositeLit); ok && len(list.Elts) > 0 {
				result = list.Elts[0]
			}
			if address, ok := result.(*ast.UnaryExpr); ok {
				result = address.X
			}
			if name, ok := result.(*ast.Ident); ok {
				return name.Obj
			}
		}
	}
	return nil
}

func namesOf(list *ast.FieldList) (names []string) {
	for _, field := range list.List {
		for _, name := range field.Names {
			if name.Name != "_" {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// results returns the addresses of the results, and gives names to those that have none.
func (m *marker) results(function *ast.FuncDecl) (addresses string) {
	list := function.Type.Results
	if list.NumFields() == 0 {
		return ""
	}
	if !list.Opening.IsValid() {
		m.insert(list.Pos(), "(")
		m.insert(list.End(), ")")
	}
	names := namesOf(list)
	for i := 0; list.List[0].Names == nil && i < len(list.List); i++ {
		names = append(names, fmt.Sprint("labsResult", i))
		m.insert(list.List[i].Pos(), names[i]+" ")
	}
	for _, name := range names {
		addresses += "&" + name + ", "
	}
	return addresses
}
