package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"

	"prepare/host"
)

// Go's predeclared names, by the version of the language that has added them.
var predeclared = map[int]string{
	0: "bool byte complex64 complex128 error float32 float64 int int8 int16 int32 int64 rune string uint uint8 uint16 " +
		"uint32 uint64 uintptr true false iota nil append cap close complex copy delete imag len make new panic print " +
		"println real recover",
	18: "any comparable",
	21: "clear max min",
}

// The names whose meaning in the staff's files of a package a student's declaration could change.
type staff struct {
	// Predeclared names that the staff uses, and the student declares.
	hidden map[string]bool
	// Structs of the tester with an embedded field, and the names that follow a dot in the staff's files.
	embedding, selected map[string]bool
	// The student's and the staff's aliases of types.
	aliases map[string]string
}

func (p *preparation) staffOf(folder string) *staff {
	if p.staffs[folder] != nil {
		return p.staffs[folder]
	}
	s := &staff{map[string]bool{}, map[string]bool{}, map[string]bool{}, map[string]string{}}
	p.staffs[folder] = s
	used, declared := map[string]bool{}, []string{}
	for _, path := range p.Chosen {
		if filepath.Dir(path) != folder {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, host.ReadFile(path), 0)
		if err != nil {
			continue
		}
		for name, object := range file.Scope.Objects {
			if spec, ok := object.Decl.(*ast.TypeSpec); ok && spec.Assign.IsValid() {
				s.aliases[name] = firstName(spec.Type)
			}
			if p.isStudents[path] && isPredeclared(name) {
				declared = append(declared, name)
			}
		}
		if !p.isStudents[path] {
			s.read(file, used)
		}
	}
	for _, name := range declared {
		if used[name] {
			s.hidden[name] = true
		}
	}
	return s
}

func isPredeclared(name string) bool {
	for since, names := range predeclared {
		if isIn(name, names) {
			language, _ := strconv.Atoi(host.Text("LanguageMinor"))
			return since <= language
		}
	}
	return false
}

func (s *staff) read(file *ast.File, used map[string]bool) {
	isTester := false
	for _, spec := range file.Imports {
		isTester = isTester || strings.Trim(spec.Path.Value, "\"`") == "testing"
	}
	for name := range packageNames(file) {
		used[name.Name] = true
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			s.selected[node.Sel.Name] = true
		case *ast.TypeSpec:
			if fields, ok := node.Type.(*ast.StructType); ok && isTester {
				for _, field := range fields.Fields.List {
					s.embedding[node.Name.Name] = s.embedding[node.Name.Name] || field.Names == nil
				}
			}
		}
		return true
	})
}

// findOverrides finds methods that would take the place of a promoted one, such as Fatalf of a struct with a *testing.T.
func (s *staff) findOverrides(file *ast.File, found func(ast.Node, string)) {
	for _, decl := range file.Decls {
		method, ok := decl.(*ast.FuncDecl)
		if !ok || method.Recv.NumFields() == 0 {
			continue
		}
		owner := firstName(method.Recv.List[0].Type)
		for steps := 0; s.aliases[owner] != "" && steps < len(s.aliases); steps++ {
			owner = s.aliases[owner]
		}
		if s.embedding[owner] && s.selected[method.Name.Name] {
			found(method, "adds the method "+method.Name.Name+" to the tester’s type "+owner)
		}
	}
}

// firstName returns T for *T[K].
func firstName(expression ast.Expr) (name string) {
	ast.Inspect(expression, func(node ast.Node) bool {
		if identifier, ok := node.(*ast.Ident); ok && name == "" {
			name = identifier.Name
		}
		return name == ""
	})
	return name
}

// withoutHiding renames a student's own min or false, so that the staff's files keep Go's.
func (p *preparation) withoutHiding(path string, source []byte) []byte {
	if !p.isStudents[path] || len(p.staffOf(filepath.Dir(path)).hidden) == 0 {
		return source
	}
	e := editor{files: token.NewFileSet(), source: source, inserts: map[int]string{}}
	file, err := parser.ParseFile(e.files, path, source, 0)
	if err != nil {
		return source
	}
	for name := range packageNames(file) {
		if p.staffOf(filepath.Dir(path)).hidden[name.Name] {
			e.insert(name.End(), "_own")
		}
	}
	return e.apply()
}

// packageNames returns the identifiers that Go looks up in the package, and then among the predeclared ones.
func packageNames(file *ast.File) map[*ast.Ident]bool {
	names, isField := map[*ast.Ident]bool{}, map[*ast.Ident]bool{}
	for _, name := range file.Unresolved {
		names[name] = true
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.Ident:
			if node.Obj != nil && node.Obj == file.Scope.Lookup(node.Name) && !isField[node] {
				names[node] = true
			}
		case *ast.CompositeLit:
			// The parser cannot tell the key of a map from the name of a field.
			_, isMap := node.Type.(*ast.MapType)
			_, isArray := node.Type.(*ast.ArrayType)
			for _, element := range node.Elts {
				if pair, ok := element.(*ast.KeyValueExpr); ok {
					if key, ok := pair.Key.(*ast.Ident); ok {
						isField[key] = !isMap && !isArray && !isIn(key.Name, "true false nil")
						if !isField[key] && key.Obj == nil {
							names[key] = true
						}
					}
				}
			}
		}
		return true
	})
	return names
}
