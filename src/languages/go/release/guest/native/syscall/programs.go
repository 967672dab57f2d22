// Joins the package syscall (src/languages/go/build/native).
package syscall

import "runtime"

// LabsIsFilter tells whether a program's output depends only on its arguments and files. It can run while the clock stands
// still. MIT's tests of MapReduce use the first three.
func LabsIsFilter(name string) bool {
	switch name {
	case "sort", "find", "cmp", "diff", "cat", "grep", "wc", "head", "uniq", "cp", "mv", "rm", "mkdir":
		return true
	}
	return false
}

// LabsBuilt returns the path of the program or plugin that labs has built for a path in the module, or else "". labs builds
// it when it is first asked for. An empty file says that the module has no source for it.
func LabsBuilt(folder, path string) string {
	if !runtime.LabsIsOn() {
		return ""
	}
	if !labsBegins(path, "/") && folder != "" {
		path = folder + "/" + path
	}
	if !labsBegins(path, "/") {
		working, _ := Getwd()
		path = working + "/" + path
	}
	if path = runtime.LabsWithinRun(labsClean(path)); labsBegins(path, "/programs/") {
		return runtime.LabsPrefix() + path
	}
	if !labsBegins(path, "/src/") {
		return ""
	}
	name := []byte(path)
	for i := range name {
		if name[i] == '/' {
			name[i] = '+'
		}
	}
	built := runtime.LabsPrefix() + "/programs/" + string(name)
	var file Stat_t
	if Stat(built, &file) == ENOENT {
		runtime.LabsStop("needs program", path)
	}
	if file.Size == 0 {
		return ""
	}
	return built
}

func forkExec(path string, arguments []string, given *ProcAttr) (pid int, err error) {
	if !runtime.LabsIsOn() {
		return labsForkExec(path, arguments, given)
	}
	var attr ProcAttr
	if given != nil {
		attr = *given
	}
	for _, fd := range attr.Files {
		if runtime.LabsOwns(fd) {
			return 0, EBADF
		}
	}
	if sys := attr.Sys; sys != nil && (sys.Setpgid || sys.Setsid || sys.Pdeathsig != 0 || sys.Ptrace || sys.Cloneflags != 0) {
		runtime.LabsLeave("a process with attributes such as Setpgid")
	}
	built := LabsBuilt(attr.Dir, path)
	if built != "" {
		path = built
	} else if runtime.LabsIsVirtual() {
		labsPrepareFilter(path, arguments, &attr)
	}
	if attr.Dir != "" {
		runtime.LabsUse(attr.Dir)
	}
	attr.Dir = labsPrefixed(attr.Dir)
	pid = runtime.LabsStartChild(built != "", func() int {
		pid, err = labsForkExec(labsPrefixed(path), arguments, &attr)
		return pid
	})
	// A Makefile may have built it, or the sandbox may hide it.
	if err == ENOENT && built == "" {
		_, name := labsSplit(path)
		runtime.LabsLack("the program " + name)
	}
	return pid, err
}

func labsPrepareFilter(path string, arguments []string, attr *ProcAttr) {
	folder, name := labsSplit(path)
	isFilter := (folder == "/usr/bin" || folder == "/bin") && LabsIsFilter(name)
	for _, argument := range arguments {
		// Without a sandbox, the program would look for it outside the run's folder.
		isFilter = isFilter && !runtime.LabsIsPrivate(labsPathIn(argument))
	}
	if !isFilter {
		runtime.LabsLeave("the program " + name)
	}
	runtime.LabsUse(".")
	for _, argument := range arguments {
		file := labsPathIn(argument)
		if attr.Dir != "" && !labsBegins(file, "/") {
			file = attr.Dir + "/" + file
		}
		runtime.LabsUse(file)
	}
	for _, fd := range attr.Files {
		SetNonblock(int(fd), false)
	}
}

// labsPathIn returns the part of an argument that may be a path, as in --output=/tmp/sorted or -o../sorted.
func labsPathIn(argument string) string {
	if !labsBegins(argument, "-") {
		return argument
	}
	for i := range argument {
		switch argument[i] {
		case '=':
			return argument[i+1:]
		case '/', '.':
			return argument[i:]
		}
	}
	return ""
}

func labsPrefixed(path string) string {
	if runtime.LabsIsPrivate(path) {
		return runtime.LabsPrefix() + path
	}
	return path
}

func labsBegins(text, prefix string) bool {
	return len(text) >= len(prefix) && text[:len(prefix)] == prefix
}

func labsSplit(path string) (folder, name string) {
	for i := len(path) - 1; i >= 0; i-- {
		if path[i] == '/' {
			return path[:i], path[i+1:]
		}
	}
	return "", path
}

// labsClean is path.Clean for an absolute path. Package syscall cannot import it.
func labsClean(path string) string {
	if path == "" {
		return ""
	}
	folder, name := labsSplit(path)
	switch folder = labsClean(folder); name {
	case "", ".":
		return folder
	case "..":
		above, _ := labsSplit(folder)
		return above
	}
	return folder + "/" + name
}
