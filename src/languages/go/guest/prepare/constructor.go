package main

import (
	"fmt"
	"go/ast"
	"regexp"
	"strings"

	"prepare/host"
)

// A constructor makes a server of a lab.
type constructor struct {
	// The hand-out's name for it, and the number of its parameters.
	name       string
	parameters int
	// Pattern of parameters that it also has under another name.
	takes string
}

// By the folder of their packages.
var constructors = map[string]constructor{
	"raft":        {"Make", 4, `\*Persister\b[^)]*\bchan ApplyMsg\b`},
	"raft1":       {"Make", 4, `\*(?:tester\.)?Persister\b`},
	"kvraft":      {"StartKVServer", 4, `\*raft\.Persister\b`},
	"shardctrler": {"StartServer", 3, `\*raft\.Persister\b`},
	"shardmaster": {"StartServer", 3, `\*raft\.Persister\b`},
	"shardkv":     {"StartServer", 7, `\*raft\.Persister\b`},
}

// The number of parameters that the hand-out's MakeClerk has, by folder.
var clerks = map[string]int{
	"kvraft": 1, "shardctrler": 1, "shardmaster": 1, "shardkv": 2, "kvsrv": 1, "kvsrv1": 2, "kvraft1": 2, "shardkv1": 2,
}

// findConstructor finds the name of a package's constructor: a student may have changed it, and the tester with it.
func (p *preparation) findConstructor(folder string) {
	handOut, ok := constructors[folder]
	if !ok {
		return
	}
	pattern := regexp.MustCompile(`(?m)^func ([A-Z]\w*)\([^)]*` + handOut.takes)
	for _, match := range pattern.FindAllSubmatch(piecesWith(p.of(folder).text, ')', "Persister"), -1) {
		if name := string(match[1]); p.constructors[folder] == "" || name == handOut.name {
			p.constructors[folder] = name
		}
	}
	if p.constructors[folder] == "" {
		p.constructors[folder] = handOut.name
	}
}

// adaptConstructors adds constructors like the hand-out's beside those that have another name or more parameters. These get
// zero values.
func (p *preparation) adaptConstructors(e *editor, folder string, file *ast.File) {
	p.adapt(e, folder, file, p.constructors[folder], constructors[folder])
	p.adapt(e, folder, file, "MakeClerk", constructor{name: "MakeClerk", parameters: clerks[folder]})
}

func (p *preparation) adapt(e *editor, folder string, file *ast.File, name string, handOut constructor) {
	for _, function := range functionsOf(file) {
		if handOut.parameters == 0 || function.Recv != nil || function.Name.Name != name || function.Type.Results == nil {
			continue
		}
		parameters, arguments := []string{}, []string{}
		for _, field := range function.Type.Params.List {
			if _, isVariadic := field.Type.(*ast.Ellipsis); isVariadic {
				// It may get nothing.
				break
			}
			for range field.Names {
				if i := len(arguments); i < handOut.parameters {
					parameters = append(parameters, fmt.Sprintf("p%d %s", i, e.text(field.Type)))
					arguments = append(arguments, fmt.Sprintf("p%d", i))
				} else {
					arguments = append(arguments, fmt.Sprintf("*new(%s)", e.text(field.Type)))
				}
			}
		}
		if len(arguments) < handOut.parameters || len(arguments) == handOut.parameters && name == handOut.name {
			continue
		}
		own := "Labs" + handOut.name
		host.Answer("constructors", file.Name.Name+"."+handOut.name, file.Name.Name+"."+own)
		// Our files in the same package call it by its name alone.
		host.Answer("constructors", folder+":= "+handOut.name, ":= "+own)
		change := fmt.Sprintf("%s.%s has another name or more parameters", file.Name.Name, handOut.name)
		e.insert(function.End(), fmt.Sprintf("; func %s(%s) %s { labsnode.ReliesOnChange(`tester`, %q, 0); return %s(%s) }", own, strings.Join(parameters, ", "),
			e.text(function.Type.Results.List[0].Type), change, name, strings.Join(arguments, ", ")))
	}
}

// The number of shards that the tests have, by the folder of the package that says it. The course does not put this file back.
var shards = map[string]string{"shardctrler": "10", "shardmaster": "10", "shardkv1/shardcfg": "12"}

// fixShards gives NShards the hand-out's value: solutions work with any number, and the tests with this one.
func (e *editor) fixShards(file *ast.File, number string) {
	ast.Inspect(file, func(node ast.Node) bool {
		if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Names) == 1 && len(spec.Values) == 1 && spec.Names[0].Name == "NShards" {
			if value, ok := spec.Values[0].(*ast.BasicLit); ok && value.Value != number {
				e.replace(value, number)
			}
		}
		return true
	})
}
