// Marks the statements of files that src/languages/go/guest/prepare has prepared already, so the sites of holds and the costs of loops
// stay the same. It changes the files in place, and keeps their lines.
//
// Standard input has the names that the tester uses. Each file has three arguments: its number, its name, and its copy.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"regexp"
	"sort"
	"strconv"
	"strings"
)

const linesMax = 1 << 15

type marker struct {
	files   *token.FileSet
	number  int
	inserts map[int]string
	// By site: the last field in each of its targets, or * if a target has none.
	sites map[int]string
	// The variable through which the current function probably reaches its server.
	receiver string
	// The variable that it returns, if it is a constructor.
	result *ast.Object
}

func main() {
	input, _ := io.ReadAll(os.Stdin)
	for args := os.Args[1:]; len(args) >= 3; args = args[3:] {
		number, _ := strconv.Atoi(args[0])
		m := marker{files: token.NewFileSet(), number: number, inserts: map[int]string{}, sites: map[int]string{}}
		source, _ := os.ReadFile(args[2])
		file, err := parser.ParseFile(m.files, "", source, 0)
		if err != nil || strings.Count(string(source), "\n") >= linesMax || isNetwork(string(source)) {
			continue
		}
		for _, decl := range file.Decls {
			if function, ok := decl.(*ast.FuncDecl); ok && function.Body != nil {
				m.receiver = receiverOf(function)
				m.result = nil
				m.markEntrance(function, strings.Contains(string(input), " "+function.Name.Name+" "))
				ast.Inspect(function, m.visit)
			}
		}
		if err := os.WriteFile(args[2], []byte(m.apply(string(source), args[1])), 0o600); err != nil {
			panic(err)
		}
	}
}

// isNetwork recognizes a copy of labrpc among the student's files by its notes.
func isNetwork(source string) bool {
	return strings.Contains(source, `labsnode.Note("enable"`) && strings.Contains(source, `labsnode.Note("call"`)
}

func (m *marker) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.CallExpr:
		return ourCall(node) != "Probe"
	case *ast.FuncDecl:
		m.markBeginning(node.Body, m.site(node)+1)
	case *ast.FuncLit:
		m.markBeginning(node.Body, m.site(node)+1)
	case *ast.RangeStmt:
		m.markBeginning(node.Body, m.site(node))
	case *ast.BlockStmt:
		m.markAll(node.List)
	case *ast.CaseClause:
		m.insert(node.Colon+1, m.line(m.site(node))+"; ")
		m.markAll(node.Body)
	case *ast.CommClause:
		m.insert(node.Colon+1, m.line(m.site(node))+"; "+m.wrote(node, node.Comm, "%s; "))
		m.markAll(node.Body)
	case *ast.IfStmt:
		m.markCondition(node, node.Cond)
	case *ast.ForStmt:
		if m.markCondition(node, node.Cond); node.Cond == nil {
			m.insert(node.Body.Lbrace+1, m.wrote(node, node, "%s; "))
		}
	case *ast.SwitchStmt:
		for _, clause := range node.Body.List {
			for i := 0; node.Tag == nil && i < len(clause.(*ast.CaseClause).List); i++ {
				m.markCondition(clause, clause.(*ast.CaseClause).List[i])
			}
		}
	}
	return true
}

// markBeginning comes after our own calls, in which a goroutine learns its server, or waits.
func (m *marker) markBeginning(body *ast.BlockStmt, site int) {
	for _, statement := range body.List {
		if ourCall(statement) == "" {
			m.insert(statement.Pos(), m.line(site)+"; ")
			return
		}
	}
}

func (m *marker) markAll(statements []ast.Stmt) {
	for _, whole := range statements {
		statement := whole
		for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = statement.(*ast.LabeledStmt) {
			statement = label.Stmt
		}
		if ourCall(statement) != "" {
			continue
		}
		switch statement.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.BlockStmt, *ast.EmptyStmt:
		case *ast.ExprStmt, *ast.AssignStmt, *ast.IncDecStmt, *ast.SendStmt, *ast.DeclStmt:
			m.insert(whole.Pos(), m.mark(statement)+"; ")
			if !panics(statement) {
				m.markEnd(statement)
			}
		case *ast.ReturnStmt, *ast.DeferStmt:
			m.insert(whole.Pos(), m.mark(statement)+"; "+m.wrote(statement, statement, "defer %s; "))
		default:
			m.insert(whole.Pos(), m.mark(statement)+"; ")
		}
	}
}

func (m *marker) markEnd(statement ast.Stmt) {
	if goesOnLater(statement) {
		m.insert(statement.End(), "; "+m.line(m.site(statement)))
	}
	m.insert(statement.End(), m.wrote(statement, statement, "; %s"))
	if m.result != nil && m.result.Decl == statement {
		m.sites[m.site(statement)] += " *"
		m.insert(statement.End(), fmt.Sprintf("; labsnode.Follow(%d, &%s)", m.site(statement), m.result.Name))
	}
}

// markCondition also looks for the writes of the statements beside a condition.
func (m *marker) markCondition(statement ast.Node, condition ast.Expr) {
	if condition != nil {
		site := m.site(statement)
		m.insert(condition.Pos(), fmt.Sprintf("%s && labsnode.Way(%d, (", m.line(site), site))
		m.insert(condition.End(), ") == (0 == 0)"+m.wrote(statement, statement, ", %s")+")")
	}
}

// site is even. The next number is that of a function that begins in the line.
func (m *marker) site(node ast.Node) int {
	return 2 * (m.number*linesMax + m.files.PositionFor(node.Pos(), false).Line)
}

func (m *marker) line(site int) string {
	m.sites[site] += ""
	return fmt.Sprintf(" labsnode.Line(%d)", site)
}

func (m *marker) mark(statement ast.Stmt) string {
	if call := m.line(m.site(statement)); len(targetsOf(statement)) == 0 {
		return call
	}
	return fmt.Sprintf(" labsnode.Write(%d)", m.site(statement))
}

// wrote puts a call for each target of a statement into the given form.
func (m *marker) wrote(at, statement ast.Node, form string) (calls string) {
	site := m.site(at)
	for _, each := range targetsOf(statement) {
		m.sites[site] += " " + each.lastField
		// The result of a constructor may be a struct, which is a root although it is in a local variable.
		if m.result != nil && each.base == m.result.Name {
			each.base = "&" + each.base
		}
		call := fmt.Sprintf("labsnode.Wrote(%d, %s, %q, %t, %s)", site, each.base, each.field, each.isWhole, m.receiver)
		calls += fmt.Sprintf(form, call)
	}
	return calls
}

// goesOnLater is true if other statements may run within this one.
func goesOnLater(statement ast.Stmt) (waits bool) {
	inspectHead(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.CallExpr, *ast.SendStmt:
			waits = true
		case *ast.UnaryExpr:
			waits = waits || node.Op == token.ARROW
		}
	})
	return waits
}

// panics finds a statement that has to stay the last one of its function.
func panics(statement ast.Stmt) (found bool) {
	inspectHead(statement, func(node ast.Node) {
		call, ok := node.(*ast.CallExpr)
		found = found || ok && lastName(call.Fun) == "panic"
	})
	return found
}

// inspectHead visits a statement without its blocks.
func inspectHead(statement ast.Node, visit func(ast.Node)) {
	if _, isCase := statement.(*ast.CaseClause); statement == nil || isCase {
		return
	}
	ast.Inspect(statement, func(node ast.Node) bool {
		_, isBlock := node.(*ast.BlockStmt)
		_, isIf := node.(*ast.IfStmt)
		if isBlock || isIf && node != statement {
			return false
		}
		// With and without probes, a build has to have the same marks.
		if ourCall(node) == "" {
			visit(node)
		}
		return true
	})
}

// ourCall returns the name of the function of our package node that a statement calls.
func ourCall(node ast.Node) string {
	switch node := node.(type) {
	case *ast.ExprStmt:
		return ourCall(node.X)
	case *ast.DeferStmt:
		return ourCall(node.Call)
	case *ast.AssignStmt:
		// Probes have the form _ = a && b.
		if lastName(node.Lhs[0]) == "_" && hasOnlyProbes(node.Rhs[0]) {
			return "Probe"
		}
	case *ast.CallExpr:
		if selector, ok := node.Fun.(*ast.SelectorExpr); ok && lastName(selector.X) == "labsnode" {
			return selector.Sel.Name
		}
	}
	return ""
}

func hasOnlyProbes(expression ast.Expr) bool {
	switch expression := expression.(type) {
	case *ast.ParenExpr:
		return hasOnlyProbes(expression.X)
	case *ast.BinaryExpr:
		return hasOnlyProbes(expression.X) && (lastName(expression.Y) == "true" || hasOnlyProbes(expression.Y))
	}
	return ourCall(expression) == "Probe" || ourCall(expression) == "Operand"
}

func lastName(expression ast.Expr) string {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression.Name
	case *ast.SelectorExpr:
		return expression.Sel.Name
	}
	return ""
}

func receiverOf(function *ast.FuncDecl) string {
	for _, list := range []*ast.FieldList{function.Recv, function.Type.Params} {
		for i := 0; list != nil && i < len(list.List); i++ {
			field := list.List[i]
			if _, ok := field.Type.(*ast.StarExpr); ok && field.Names != nil && field.Names[0].Name != "_" {
				return field.Names[0].Name
			}
		}
	}
	return "0"
}

func (m *marker) insert(at token.Pos, text string) {
	m.inserts[m.files.PositionFor(at, false).Offset] += text
}

func (m *marker) apply(source, name string) string {
	var text strings.Builder
	at := 0
	for _, place := range sortedKeys(m.inserts) {
		text.WriteString(source[at:place] + m.inserts[place])
		at = place
	}
	for _, site := range sortedKeys(m.sites) {
		name += fmt.Sprint("\n", site, m.sites[site])
	}
	fmt.Fprintf(&text, "%s\nfunc init() { labsnode.Sites(%q) }\n", source[at:], name)
	return regexp.MustCompile(`; import _ ("[^"]*/labsnode")`).ReplaceAllString(text.String(), "; import labsnode $1")
}

func sortedKeys(texts map[int]string) (keys []int) {
	for key := range texts {
		keys = append(keys, key)
	}
	sort.Ints(keys)
	return keys
}
