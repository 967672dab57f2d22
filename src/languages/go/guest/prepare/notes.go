package main

import (
	"fmt"
	"go/ast"
	"regexp"
	"strings"
)

// A function gets a note for the types in its signature, so the notes fit a Raft and a labrpc with any names. Most
// functions that fit are something else: the host finds that out from the values (src/languages/go/guest/system/notes.go).
//
// A signature has a letter for each type (letterOf), and begins with a dot for an exported method.
var notedSignatures = []struct {
	kind    string
	pattern *regexp.Regexp
}{
	{"make", regexp.MustCompile(`^\w*(e\w*c|c\w*e)\w*:[px]x?$`)},
	{"call", regexp.MustCompile(`^\.saa:b$`)},
	{"handle", regexp.MustCompile(`^\.[px]p:x?$`)},
	{"start", regexp.MustCompile(`^\.[adsx]:iib$`)},
	{"state", regexp.MustCompile(`^\.:ii?b$`)},
	{"snapshot", regexp.MustCompile(`^\.id:$`)},
	{"install", regexp.MustCompile(`^\.iid:b$`)},
	{"save", regexp.MustCompile(`^\.dd?:$`)},
	{"connect", regexp.MustCompile(`^\.aa:$`)},
	{"enable", regexp.MustCompile(`^\.ab:$`)},
}

// No signature tells these methods from others.
var stoppers = map[string]bool{"Kill": true, "Stop": true, "Shutdown": true}

// addNotes inserts only code that compiles whatever the types are.
func (e *editor) addNotes(file *ast.File) {
	ast.Inspect(file, func(node ast.Node) bool {
		e.noteSends(statementsOf(node))
		switch node := node.(type) {
		case *ast.FuncDecl:
			if kind := kindOf(node); kind != "" {
				e.noteFunction(node, kind)
			}
		case *ast.CallExpr:
			if len(node.Args) == 2 && memberOf(file, "time", node.Fun) == "AfterFunc" {
				e.wrap(node.Args[1], "labsnode.Labelled(", ")")
			}
		}
		return true
	})
}

func kindOf(function *ast.FuncDecl) string {
	signature := lettersOf(function.Type.Params) + ":" + lettersOf(function.Type.Results)
	if function.Body == nil || function.Recv != nil && (lettersOf(function.Recv) != "p" || !function.Name.IsExported()) {
		return ""
	}
	if function.Recv != nil {
		signature = "." + signature
	}
	for _, each := range notedSignatures {
		if each.pattern.MatchString(signature) {
			return each.kind
		}
	}
	if signature == ".:" && stoppers[function.Name.Name] {
		return "stop"
	}
	return ""
}

func lettersOf(fields *ast.FieldList) (letters string) {
	if fields == nil {
		return ""
	}
	for _, field := range fields.List {
		for i := 0; i == 0 || i < len(field.Names); i++ {
			letters += letterOf(field.Type)
		}
	}
	return letters
}

// letterOf returns a for any, b for bool, c for a channel, d for data, e for a slice of ends, i for an integer, p for a
// pointer, s for string, and x for other types.
func letterOf(kind ast.Expr) string {
	switch kind := kind.(type) {
	case *ast.InterfaceType:
		return "a"
	case *ast.ChanType:
		return "c"
	case *ast.StarExpr:
		return "p"
	case *ast.ArrayType:
		if kind.Len == nil && lastName(kind.Elt) == "byte" {
			return "d"
		} else if kind.Len == nil && letterOf(kind.Elt) == "p" {
			return "e"
		}
	case *ast.Ident:
		switch kind.Name {
		case "any", "bool", "string", "int", "int32", "int64", "uint", "uint32", "uint64":
			return strings.TrimPrefix(kind.Name, "u")[:1]
		}
	}
	return "x"
}

// noteFunction notes name, receiver and parameters at the beginning. At the end it notes the addresses of the results, or
// that of a handler's reply.
func (e *editor) noteFunction(function *ast.FuncDecl, kind string) {
	given := parameters(function)
	if function.Recv != nil && len(function.Recv.List[0].Names) == 1 {
		given = append([]string{function.Recv.List[0].Names[0].Name}, given...)
	}
	if len(given) != function.Recv.NumFields()+function.Type.Params.NumFields() || lacksResults(function) {
		return
	}
	for i, name := range given {
		if name == "_" {
			given[i] = "0"
		}
	}
	var results []string
	if kind != "handle" {
		results = e.resultAddresses(function.Type.Results)
	}
	if kind == "handle" || kind == "call" {
		results = append(results, given[len(given)-1])
	}
	e.insert(function.Body.Lbrace+1, fmt.Sprintf(` labsnode.Note(%q, %q, %s); defer labsnode.Note("return", %s); `,
		kind, function.Name.Name, strings.Join(given, ", "), strings.Join(results, ", ")))
}

// lacksResults finds a return that Go refuses, and would accept once the results have names.
func lacksResults(function *ast.FuncDecl) (lacks bool) {
	if results := function.Type.Results; results.NumFields() == 0 || results.List[0].Names != nil {
		return false
	}
	inspectOwn(function.Body, func(node ast.Node) {
		if statement, ok := node.(*ast.ReturnStmt); ok && len(statement.Results) == 0 {
			lacks = true
		}
	})
	return lacks
}

// resultAddresses gives names to the results that have none.
func (e *editor) resultAddresses(results *ast.FieldList) (addresses []string) {
	if results == nil {
		return nil
	}
	if !results.Opening.IsValid() {
		e.wrap(results.List[0], "(", ")")
	}
	for _, field := range results.List {
		if field.Names == nil {
			name := fmt.Sprint("labsResult", len(addresses))
			e.insert(field.Pos(), name+" ")
			addresses = append(addresses, "&"+name)
		}
		for _, name := range field.Names {
			prefix := ""
			if name.Name == "_" {
				prefix = fmt.Sprint("labsResult", len(addresses))
				e.insert(name.Pos(), prefix)
			}
			addresses = append(addresses, "&"+prefix+name.Name)
		}
	}
	return addresses
}
