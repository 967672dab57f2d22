// Prepares the packages of a submission for the simulator, without touching its folder: answers with changed copies of
// files. Lines stay what they are, so that places in messages are those of the student's files.
//
// The program is compiled for the machine that it prepares for. The tables of its answer:
//
//	copies        the path that the compiler reads, the path of the student's file, and the changed text
//	dropped       a file that is not compiled
//	outside       a package outside the module and the standard library that the lab's program needs
//	systems       the system for which a package of the lab's program has files such as log_linux.go
//	refused       what no package of the lab's program may contain: a sentence that begins with its place
//	unguarded     a student's file, a line, and the way in which it could reach into a tester of the same process
//	constructors  a call of a constructor that a student has changed, and its replacement: "raft.Make" and "raft.LabsMake",
//	              or in files of ours that join the package, after its folder: "raft:= Make" and ":= LabsMake"
//	reached       the only answer to a request with LinkedFiles: the code that tests can reach (reach.go)
package main

import (
	"fmt"
	"path/filepath"
	"sort"
	"strings"

	"prepare/host"
)

// Request says what to prepare. Paths are relative to the module's folder.
type Request struct {
	// The module's name.
	Module string
	// The names of the modules that go.work or a replace line puts into folders.
	OtherModules []string
	// Modules that are known to import no package of this one.
	ClosedModules []string
	// Files that only the course's tester needs.
	TesterFiles []string
	// Those of them whose plain types and constants stay.
	ReducedFiles []string
	// Are files such as log_linux.go compiled?
	TakesSystemFiles bool
	// The package of Raft, if the harness sees what goes between it and a service.
	ObservedRaft string
	// Is every node a process of its own outside the simulation, too?
	IsStandalone bool
	// "tests" or "program" under `labs go test`, where the course's packages are compiled like all others.
	GoTest string
	// Is that build for the native machine?
	IsNative bool
	// Under `labs go test`: the build tags, and the files that `go list` has chosen in the module's packages.
	Tags, Chosen []string
	// In a graded build of a hand-out's own tests: the files that are not the staff's.
	StudentFiles []string
	// Folders whose packages are a part of the lab's program, and folders that our files in these import.
	Parts, Imported []string
}

func main() {
	if files := host.List("LinkedFiles"); len(files) > 0 {
		answerReached(files, host.List("LinkedPackages"))
		return
	}
	p := preparation{packages: map[string]*pkg{}, constructors: map[string]string{}, isLeftOut: map[string]bool{}}
	p.Request = Request{
		Module:           host.Text("Module"),
		OtherModules:     host.List("OtherModules"),
		ClosedModules:    host.List("ClosedModules"),
		TesterFiles:      host.List("TesterFiles"),
		ReducedFiles:     host.List("ReducedFiles"),
		TakesSystemFiles: host.Flag("TakesSystemFiles"),
		ObservedRaft:     host.Text("ObservedRaft"),
		IsStandalone:     host.Flag("IsStandalone"),
		GoTest:           host.Text("GoTest"),
		IsNative:         host.Flag("IsNative"),
		Tags:             host.List("Tags"),
		Chosen:           host.List("Chosen"),
		StudentFiles:     host.List("StudentFiles"),
		Parts:            host.List("Parts"),
		Imported:         host.List("Imported"),
	}
	p.isChosen = map[string]bool{}
	for _, file := range p.Chosen {
		p.isChosen[file], p.isChosen[filepath.Dir(file)] = true, true
	}
	for _, file := range p.TesterFiles {
		p.isLeftOut[file] = true
		host.Answer("dropped", file)
	}
	p.guardStudents()
	p.prepareNeeded()
	for _, file := range p.ReducedFiles {
		p.reduce(file)
	}
	p.judge()
}

type preparation struct {
	Request
	// The tester's files.
	isLeftOut map[string]bool
	// The files of Chosen, and their folders.
	isChosen   map[string]bool
	isStudents map[string]bool
	// By folder.
	staffs   map[string]*staff
	packages map[string]*pkg
	// Names of the functions that make the labs' servers, by folder.
	constructors map[string]string
}

// What is known of a package.
type pkg struct {
	// All its files, one after the other.
	text    []byte
	imports []string
	// The paths of these files, and their uses of names; nil: nobody has asked for those yet.
	sources []string
	uses    map[string]*variableUses
	// The system that it has files for.
	system [2]string
	// The first thing in it that is refused.
	refused error
}

func (p *preparation) of(folder string) *pkg {
	if p.packages[folder] == nil {
		p.packages[folder] = &pkg{system: webAssembly}
	}
	return p.packages[folder]
}

func (k *pkg) refuse(err error) {
	if k.refused == nil {
		k.refused = err
	}
}

// Kinds of files that go build would hand to other compilers.
var foreign = map[string]bool{
	".s": true, ".S": true, ".sx": true, ".c": true, ".cc": true, ".cpp": true, ".cxx": true, ".m": true, ".h": true,
	".hh": true, ".hpp": true, ".f": true, ".F": true, ".for": true, ".f90": true, ".swig": true, ".swigcxx": true,
	".syso": true,
}

// folder prepares the package in a folder of the module.
func (p *preparation) folder(name string, files []host.Entry) {
	k, hasGo, sources := p.of(name), false, []string{}
	for _, file := range files {
		hasGo = hasGo || strings.HasSuffix(file.Name, ".go")
		if path := filepath.Join(name, file.Name); !p.isLeftOut[path] && file.IsFile && isSource(path) {
			sources = append(sources, path)
			k.text = append(append(k.text, host.ReadFile(path)...), '\n')
		}
	}
	k.sources, k.system = sources, systemOf(sources)
	if p.GoTest == "" {
		p.findConstructor(name)
	}
	for _, file := range files {
		switch path := filepath.Join(name, file.Name); {
		case isHidden(file.Name) || p.isLeftOut[path] || file.IsFolder:
		case hasGo && foreign[filepath.Ext(path)] && !p.mayLeaveGo(path):
			k.refuse(fmt.Errorf("%s: only Go files can be a part of a submission", path))
		case !isSource(path) && (p.GoTest != "tests" || !strings.HasSuffix(path, ".go")):
		case file.IsFile && p.isBesideProgram(path):
		case file.IsFile || p.isChosen[path]:
			p.file(path)
		default:
			k.refuse(fmt.Errorf("%s: this is no ordinary file", path))
		}
	}
}

// mayLeaveGo tells whether a file may be assembly or C, or call C.
func (p *preparation) mayLeaveGo(path string) bool { return p.IsNative && !p.isStudents[path] }

func isHidden(name string) bool {
	return strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_")
}

func isSource(path string) bool {
	return strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
}

func (p *preparation) file(path string) {
	k := p.of(filepath.Dir(path))
	compiled, choosesFiles := path, p.TakesSystemFiles || p.GoTest != ""
	if choosesFiles && !p.isWanted(path) {
		host.Answer("dropped", path)
		return
	}
	source := p.withoutHiding(path, host.ReadFile(path))
	if choosesFiles && !p.IsNative && !isFor(webAssembly, path, p.Tags...) {
		compiled, source = forAllSystems(path, source)
	}
	changed, imports, err := p.prepare(path, source)
	if err != nil {
		k.refuse(err)
		return
	}
	k.imports = append(k.imports, imports...)
	if compiled != path && p.GoTest != "" {
		// The log of a test names its file.
		changed = append([]byte("/*line "+host.FullPath(path)+":1:1*/"), changed...)
	}
	host.Answer("copies", compiled, path, string(changed))
}

// judge follows the imports of the lab's program. What else is in the module may contain anything: it is not compiled.
func (p *preparation) judge() {
	folders, seen := []string{}, map[string]bool{}
	for folder := range p.packages {
		for _, part := range p.Parts {
			if folder == part || strings.HasPrefix(folder, part+"/") {
				folders = append(folders, folder)
			}
		}
	}
	sort.Strings(folders)
	for ; len(folders) > 0; folders = folders[1:] {
		k := p.of(folders[0])
		if k.system != webAssembly {
			host.Answer("systems", k.system[0])
		}
		if k.refused != nil {
			host.Answer("refused", k.refused.Error())
		}
		for _, name := range k.imports {
			first := strings.SplitN(name, "/", 2)[0]
			switch {
			case seen[name]:
			case name == p.Module && p.GoTest != "":
				folders = append(folders, ".")
			case strings.HasPrefix(name, p.Module+"/") && !p.isOfOtherModule(name):
				folders = append(folders, name[len(p.Module)+1:])
			case strings.Contains(first, ".") || p.isOfOtherModule(name):
				host.Answer("outside", name)
			}
			seen[name] = true
		}
	}
}

// isOfOtherModule tells whether an import belongs to one of OtherModules. As in Go, the longest name of a module counts.
func (p *preparation) isOfOtherModule(name string) bool {
	isOwn := strings.HasPrefix(name+"/", p.Module+"/")
	for _, module := range p.OtherModules {
		if strings.HasPrefix(name+"/", module+"/") && (!isOwn || len(module) > len(p.Module)) {
			return !host.IsStandardPackage(name)
		}
	}
	return false
}
