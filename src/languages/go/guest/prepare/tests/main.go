// Selects the tests of a package, as the flags of go test do. The tables of the answer:
//
//	tests    in the order of go test: the name of a function, and the pattern that selects it alone, with those of its
//	         subtests that Run selects
//	invalid  a sentence about a pattern that is no regular expression
package main

import (
	"fmt"
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"math/rand"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"prepare/host"
)

// TestsRequest asks which tests the flags of go test select.
type TestsRequest struct {
	// The test files of one package, in the order of go list.
	Files []string
	// The values of the flags; "": the flag is not given. Shuffle is a number.
	Run, Skip, List, Shuffle string
}

func main() {
	request := TestsRequest{host.List("Files"), host.Text("Run"), host.Text("Skip"), host.Text("List"), host.Text("Shuffle")}
	read := func(flag string, alternatives [][]string) []alternative {
		compiled, err := compileAll(alternatives)
		if err != nil {
			host.Answer("invalid", fmt.Sprintf("invalid regexp for -%s: %v", flag, err))
		}
		return compiled
	}
	run, skip := read("run", splitPattern(request.Run)), read("skip", splitPattern(request.Skip))
	if request.List != "" {
		run, skip = read("list", [][]string{{request.List}}), nil
	}
	for _, name := range functionsOf(request) {
		if first := matching(skip, name); request.Skip != "" && len(first) > 0 && len(first[0].levels) == 1 {
			continue
		}
		patterns := []string{}
		for _, each := range matching(run, name) {
			patterns = append(patterns, strings.Join(append([]string{"^" + name + "$"}, each.levels[1:]...), "/"))
			// Go takes the first alternative that matches, and this one matches every subtest.
			if len(each.levels) == 1 {
				break
			}
		}
		if len(patterns) > 0 {
			host.Answer("tests", name, strings.Join(patterns, "|"))
		}
	}
}

// An alternative of a pattern has an expression for the function, and one for each level of subtests.
type alternative struct {
	levels   []string
	function *regexp.Regexp
}

func compileAll(alternatives [][]string) ([]alternative, error) {
	all := []alternative{}
	for _, levels := range alternatives {
		for _, level := range levels {
			if _, err := regexp.Compile(level); err != nil {
				return nil, err
			}
		}
		all = append(all, alternative{levels, regexp.MustCompile(strings.Map(spaceAsInNames, levels[0]))})
	}
	return all, nil
}

func spaceAsInNames(r rune) rune {
	if unicode.IsSpace(r) {
		return '_'
	}
	return r
}

func matching(alternatives []alternative, name string) []alternative {
	found := []alternative{}
	for _, each := range alternatives {
		if each.function.MatchString(name) {
			found = append(found, each)
		}
	}
	return found
}

// splitPattern cuts a pattern at | into alternatives, and these at / into levels. Neither counts within brackets.
func splitPattern(pattern string) [][]string {
	alternatives := [][]string{{}}
	start, classes, groups := 0, 0, 0
	cutAt := func(end int) {
		last := &alternatives[len(alternatives)-1]
		*last, start = append(*last, pattern[start:end]), end+1
	}
	for at := 0; at < len(pattern); at++ {
		switch c := pattern[at]; {
		case c == '\\':
			at++
		case c == '[':
			classes++
		case c == ']' && classes > 0:
			classes--
		case classes > 0:
		case c == '(':
			groups++
		case c == ')':
			groups--
		case c == '/' && groups == 0:
			cutAt(at)
		case c == '|' && groups == 0:
			cutAt(at)
			alternatives = append(alternatives, []string{})
		}
	}
	cutAt(len(pattern))
	return alternatives
}

// functionsOf returns the names of the tests, the benchmarks if they are listed, the fuzz targets, and the examples that have
// an output. The files have been compiled, so the signatures are right.
func functionsOf(request TestsRequest) []string {
	byPrefix := map[string][]string{}
	for _, path := range request.Files {
		file, err := parser.ParseFile(token.NewFileSet(), path, host.ReadFile(path), parser.ParseComments)
		if err != nil {
			continue
		}
		for _, decl := range file.Decls {
			if function, ok := decl.(*ast.FuncDecl); ok && function.Recv == nil {
				prefix := prefixOf(function)
				byPrefix[prefix] = append(byPrefix[prefix], function.Name.Name)
			}
		}
		examples := doc.Examples(file)
		sort.Slice(examples, func(i, j int) bool { return examples[i].Order < examples[j].Order })
		for _, example := range examples {
			if example.Output != "" || example.EmptyOutput {
				byPrefix["Example"] = append(byPrefix["Example"], "Example"+example.Name)
			}
		}
	}
	names := byPrefix["Test"]
	if request.List != "" {
		names = append(names, byPrefix["Benchmark"]...)
	} else if seed, err := strconv.ParseInt(request.Shuffle, 10, 64); err == nil {
		rand.New(rand.NewSource(seed)).Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	}
	return append(append(names, byPrefix["Fuzz"]...), byPrefix["Example"]...)
}

// prefixOf returns "Test", "Benchmark" or "Fuzz" for such a function. No lower-case letter follows the prefix.
func prefixOf(function *ast.FuncDecl) string {
	name := function.Name.Name
	if name == "TestMain" && !takesT(function) {
		return ""
	}
	for _, prefix := range []string{"Test", "Benchmark", "Fuzz"} {
		if next, _ := utf8.DecodeRuneInString(strings.TrimPrefix(name, prefix)); strings.HasPrefix(name, prefix) && !unicode.IsLower(next) {
			return prefix
		}
	}
	return ""
}

func takesT(function *ast.FuncDecl) bool {
	found := false
	ast.Inspect(function.Type.Params, func(node ast.Node) bool {
		if star, ok := node.(*ast.StarExpr); ok {
			selector, isSelector := star.X.(*ast.SelectorExpr)
			name, isName := star.X.(*ast.Ident)
			found = isSelector && selector.Sel.Name == "T" || isName && name.Obj == nil && name.Name == "T"
		}
		return true
	})
	return found
}
