package main

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"

	"prepare/host"
)

// Folders whose packages are the course's, or programs of their own.
var notPrepared = map[string]bool{
	"labrpc": true, "labgob": true, "main": true, "mrapps": true, "porcupine": true, "models": true, "models1": true,
	"kvtest1": true, "vendor": true, "testdata": true,
}

// prepareNeeded prepares the packages that the lab's program may import. If that leads to a package whose imports are
// unknown, any package may be needed.
func (p *preparation) prepareNeeded() {
	folders := map[string][]host.Entry{}
	names := p.findFolders("", folders)
	// A package may also be behind a link, or in a folder such as testdata.
	for _, file := range p.Chosen {
		if name := filepath.Dir(file); name != "." && folders[name] == nil {
			names, folders[name] = append(names, name), host.ReadFolder(name)
		}
	}
	needed := append([]string{}, p.Imported...)
	for _, part := range p.Parts {
		needed = append(needed, part)
		// A program of `labs go test` may be a single file.
		if isSource(part) {
			needed = append(needed, filepath.Dir(part))
		}
		for _, name := range names {
			if strings.HasPrefix(name, part+"/") {
				needed = append(needed, name)
			}
		}
	}
	isKnown := true
	for ; isKnown && len(needed) > 0; needed = needed[1:] {
		name := needed[0]
		if files, ok := folders[name]; !ok {
			isKnown = !p.hasSources(name)
		} else if p.packages[name] == nil {
			p.folder(name, files)
			isKnown = p.of(name).refused == nil
			for _, imported := range p.of(name).imports {
				if own := strings.TrimPrefix(imported, p.Module+"/"); own != imported {
					needed = append(needed, own)
				} else {
					isKnown = isKnown && (p.isOfClosedModule(imported) || host.IsStandardPackage(imported))
				}
			}
		}
	}
	for _, name := range names {
		if !isKnown && p.packages[name] == nil {
			p.folder(name, folders[name])
		}
	}
}

func (p *preparation) isOfClosedModule(imported string) bool {
	for _, module := range p.ClosedModules {
		if strings.HasPrefix(imported+"/", module+"/") {
			return true
		}
	}
	return false
}

// isBesideProgram tells whether a file is another program in the folder of a program that is a single file.
func (p *preparation) isBesideProgram(path string) bool {
	program := p.Parts[0]
	if p.GoTest != "program" || !isSource(program) || path == program || filepath.Dir(path) != filepath.Dir(program) {
		return false
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, host.ReadFile(path), parser.PackageClauseOnly)
	return err == nil && file.Name.Name == "main"
}

// findFolders returns the folders that can be prepared, from one of the module downwards, and notes their entries.
func (p *preparation) findFolders(name string, folders map[string][]host.Entry) []string {
	names := []string{name}
	folders[name] = host.ReadFolder(name)
	for _, file := range folders[name] {
		isSkipped := notPrepared[file.Name] && (p.GoTest == "" || file.Name == "vendor" || file.Name == "testdata")
		if path := filepath.Join(name, file.Name); file.IsFolder && !isHidden(file.Name) && !isSkipped && !p.isLeftOut[path] {
			names = append(names, p.findFolders(path, folders)...)
		}
	}
	return names
}

// hasSources tells whether the compiler may read a file of the submission in a folder.
func (p *preparation) hasSources(folder string) bool {
	if !host.IsFolder(folder) {
		return false
	}
	for _, file := range host.ReadFolder(folder) {
		if path := filepath.Join(folder, file.Name); strings.HasSuffix(path, ".go") && !p.isLeftOut[path] {
			return true
		}
	}
	return false
}
