package runtime

import "unsafe"

// A run has its own /src, /tmp and /var/tmp. A sandbox mounts them. Elsewhere a user may have no right to mount anything,
// so these paths get a prefix that leads to the run's folder.

const labsPathBytes = 1024

// LabsPrefix has the same length in a sandbox, so that the heap has the same addresses there.
func LabsPrefix() string {
	if labsRun.isSandboxed {
		return "//./././././././."
	}
	return "/proc/self/fd/902"
}

func labsIsIn(folder, path string) bool {
	return labsHasPrefix(path, folder) && (len(path) == len(folder) || path[len(folder)] == '/')
}

// LabsIsPrivate tells whether a path needs the prefix. In plain Go, none does.
func LabsIsPrivate(path string) bool {
	return faketime != 0 &&
		(labsIsIn("/src", path) || labsIsIn("/programs", path) || labsIsIn("/tmp", path) || labsIsIn("/var/tmp", path))
}

// LabsWithinRun returns a real path as the run names it.
func LabsWithinRun(path string) string {
	folder := unsafe.String(&labsRun.folder[0], labsRun.folderLength)
	if len(path) > len(folder) && labsIsIn(folder, path) {
		return path[len(folder):]
	}
	if faketime == 0 {
		return labsWithinModule(path)
	}
	return path
}

// labsWithinModule does the same for plain Go in the user's own module, to which the run's folder has a link.
func labsWithinModule(path string) string {
	var module [labsPathBytes]byte
	link := unsafe.StringData("src\x00")
	length := labsCall(_SYS_READLINKAT, labsFolderFD, uintptr(unsafe.Pointer(link)), uintptr(unsafe.Pointer(&module)), labsPathBytes)
	if length > 0 && labsIsIn(labsView(unsafe.Pointer(&module), length), path) {
		return "/src" + path[length:]
	}
	return path
}

// LabsUse is called before a path is used. Most tests read no file of their module, so labs copies it only on demand.
func LabsUse(path string) {
	if faketime != 0 && labsIsOutside(path) {
		LabsLeave("a path outside its module")
	}
	if !labsRun.hasFiles && (!labsHasPrefix(path, "/") || labsIsIn("/src", path)) {
		LabsStop("needs files", "")
	}
}

// labsPathsOf has a bit for each argument of a system call that is a path.
func labsPathsOf(number uintptr) int {
	switch number {
	case _SYS_CHDIR, _SYS_TRUNCATE, _SYS_STATFS:
		return 1 << 0
	case _SYS_OPENAT, _SYS_NEWFSTATAT, _SYS_FSTATAT, _SYS_MKDIRAT, _SYS_UNLINKAT, _SYS_READLINKAT, _SYS_FACCESSAT,
		_SYS_FACCESSAT2, _SYS_FCHMODAT, _SYS_FCHOWNAT, _SYS_UTIMENSAT:
		return 1 << 1
	case _SYS_SYMLINKAT:
		return 1 << 2
	case _SYS_RENAMEAT, _SYS_LINKAT:
		return 1<<1 | 1<<3
	}
	return 0
}

func (c *labsSystemCall) handlePaths() {
	const workingFolder = -100
	if c.number == _SYS_OPENAT && c.openDevice() {
		return
	}
	if c.number == _SYS_SYMLINKAT && labsHasPrefix(c.text(0), "/") {
		LabsLeave("a link to an absolute path")
	}
	var prefixed [2][labsPathBytes]byte
	count := 0
	for arg := range c.args {
		if labsPathsOf(c.number)>>arg&1 == 0 {
			continue
		}
		path := c.text(arg)
		if arg == 0 || int32(c.args[arg-1]) == workingFolder {
			LabsUse(path)
		}
		if labsRun.isSandboxed || !LabsIsPrivate(path) {
			continue
		}
		if len(LabsPrefix())+len(path) >= labsPathBytes {
			LabsLeave("a very long path")
			continue
		}
		copy(prefixed[count][copy(prefixed[count][:], LabsPrefix()):], path)
		c.args[arg] = uintptr(unsafe.Pointer(&prefixed[count]))
		count++
	}
	if count > 0 || faketime != 0 {
		labsChargeCall()
		c.make()
	}
}

func (c *labsSystemCall) openDevice() bool {
	switch path := c.text(1); {
	case path == "/dev/stdout":
		c.openAgain(1)
	case path == "/dev/stderr":
		c.openAgain(2)
	case path == "/proc/sys/net/core/somaxconn":
		// Package net has a default for it.
		c.withhold()
	case path == "/sys/class/dmi/id/product_uuid", path == "/proc/self/cpuset":
		// Many machines withhold these, so the makers of unique ids, such as rs/xid, can do without them.
		c.withhold()
	case labsIsIn("/proc", path), labsIsIn("/sys", path):
		LabsLack(path)
	case labsIsIn("/dev", path) && path != "/dev/null" && path != "/dev/zero":
		LabsLeave(path)
	}
	return c.isDone
}

// withhold keeps a file of this computer out of the simulation. Plain Go gets the answer of Linux.
func (c *labsSystemCall) withhold() {
	if faketime != 0 {
		c.answer(-_EACCES)
	}
}

// openAgain stands in for Linux, which opens no socket by a name.
func (c *labsSystemCall) openAgain(fd uintptr) {
	c.answer(labsCall(_SYS_FCNTL, fd, _F_DUPFD_CLOEXEC, 0, 0))
	labsMayBeConsole |= 1 << uint(c.result)
}
