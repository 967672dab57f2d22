// The files of this folder join the package runtime (src/languages/go/build/native). They serve both clocks, and need little of
// Go's internals, so that the real clock still works with a Go that the simulation does not fit.
package runtime

import "unsafe"

// The descriptors that every process of a run inherits.
const (
	// Memory with the settings, followed by the state of the simulation.
	labsSharedFD = 900 + iota
	// The socket to labs.
	labsHostFD
	// The run's own folder, which has /src, /tmp and /var/tmp.
	labsFolderFD
	// An epoll set with the sockets and pipes of all processes.
	labsInputFD
	// An epoll set with a pidfd for each child.
	labsDeathsFD
)

const (
	// The first process gets the socket to labs here.
	labsFirstHostFD = 3
	labsSharedBytes = 8 << 20
	// Threads and processes in a sandbox.
	labsTasksMax = 4096
)

// labsSettings is what labs sends to the first process (src/languages/go/native/protocol.ts).
type labsSettings struct {
	seed    uint64
	limitNs int64
	// The run's own address on loopback.
	address                                                          [4]byte
	isVirtual, isSandboxed, isJudged, hasFiles, notesPlaces, records bool
	folderLength                                                     uint16
	folder                                                           [996]byte
	holds                                                            LabsHoldPlan
}

// LabsHoldPlan says which goroutines are held (src/languages/go/native/hold-plan.ts).
type LabsHoldPlan struct {
	Seed                            uint64
	HoldsMax, Target, Ms, FileCount uint32
	Kind                            uint8
	IsReported, HoldsAllFiles       bool
	// The hashes of the paths of the held files.
	Files [512]uint32
}

// labsHeader is the beginning of the shared memory.
type labsHeader struct {
	labsSettings
	startNs int64
	// Standard output and standard error of the first process.
	consoles [2]labsFileID
}

var (
	// False in a program that labs has not started. It then behaves like any other.
	labsIsOn    bool
	labsIsFirst bool
	labsRun     labsHeader
	labsShared  uintptr
)

// labsCall makes a system call, and returns its result or a negative error number.
//
//go:nosplit
func labsCall(number, a, b, c, d uintptr) int {
	for {
		result, errno := labsSyscall6(number, a, b, c, d, 0, 0)
		if errno == 0 {
			return int(result)
		}
		if errno != _EINTR {
			return -int(errno)
		}
	}
}

// labsStart runs before the runtime has a heap or random numbers.
func labsStart() {
	labsIsFirst = labsUnset("LABS_FIRST_PROCESS=")
	if labsIsFirst {
		labsCreateRun()
	}
	const readWrite, shared = 3, 1
	address, errno := labsSyscall6(_SYS_MMAP, 0, labsSharedBytes, readWrite, shared, labsSharedFD, 0)
	if errno != 0 {
		return
	}
	labsShared = address
	header := (*labsHeader)(unsafe.Pointer(labsShared))
	if labsIsFirst {
		*header = labsRun
	}
	labsRun = *header
	labsIsOn = true
	labsReporter = uint32(getpid())
	if labsRun.isVirtual {
		labsJoin()
	}
	for i := int32(0); i < argc; i++ {
		labsReport("argument", gostringnocopy(argv_index(argv, i)))
	}
}

func labsCreateRun() {
	labsMove(labsFirstHostFD, labsHostFD)
	labsCall(_SYS_FCNTL, labsHostFD, _F_SETFL, 0, 0)
	read(labsHostFD, unsafe.Pointer(&labsSeal), 8)
	read(labsHostFD, unsafe.Pointer(&labsRun), int32(unsafe.Sizeof(labsSettings{})))
	if labsRun.isVirtual {
		// The sandbox sets this variable. A run is the same inside and outside.
		labsUnset("PWD=")
	}
	labsRun.startNs = nanotime()
	labsRun.consoles = [2]labsFileID{labsFileAt(1), labsFileAt(2)}
	labsMove(labsCall(_SYS_MEMFD_CREATE, uintptr(unsafe.Pointer(unsafe.StringData("labs\x00"))), 0, 0, 0), labsSharedFD)
	labsCall(_SYS_FTRUNCATE, labsSharedFD, labsSharedBytes, 0, 0)
	if !labsRun.isSandboxed {
		labsMove(int(open(&labsRun.folder[0], _O_RDONLY, 0)), labsFolderFD)
		return
	}
	// No other process can trace this one, read its memory, or take its descriptors.
	labsCall(_SYS_PRCTL, _PR_SET_DUMPABLE, 0, 0, 0)
	tasks := [2]uint64{labsTasksMax, labsTasksMax}
	labsCall(_SYS_PRLIMIT64, 0, _RLIMIT_NPROC, uintptr(unsafe.Pointer(&tasks)), 0)
}

func labsMove(from int, to uintptr) {
	if from < 0 || labsCall(_SYS_DUP3, uintptr(from), to, 0, 0) < 0 {
		print("labs cannot open the descriptor ", to, ": ulimit -n must be at least 1024\n")
		exit(2)
	}
	closefd(int32(from))
}

// labsUnset removes a variable from the environment, and tells whether it was there.
func labsUnset(prefix string) (wasSet bool) {
	words := (*[1 << 20]uintptr)(unsafe.Pointer(argv))
	for i := argc + 1; words[i] != 0; i++ {
		if wasSet = wasSet || labsHasPrefix(gostringnocopy(argv_index(argv, i)), prefix); wasSet {
			words[i] = words[i+1]
		}
	}
	return wasSet
}

func labsHasPrefix(text, prefix string) bool {
	return len(text) >= len(prefix) && text[:len(prefix)] == prefix
}

type labsPollRequest struct {
	fd               int32
	wanted, occurred int16
}

func labsStartWarden() {
	if labsIsFirst || labsIsOn && !labsRun.isVirtual {
		systemstack(func() { newm(labsWarden, nil, -1) })
	}
}

// labsWarden is a thread that runs no goroutine. It ends the run's processes when labs is gone.
func labsWarden() {
	lock(&sched.lock)
	sched.nmsys++
	unlock(&sched.lock)
	for {
		requests := [2]labsPollRequest{{fd: labsHostFD}, {fd: -1, wanted: _POLLIN}}
		if labsRun.isVirtual {
			requests[1].fd = labsDeathsFD
		}
		patience := timespec{tv_nsec: 500e6}
		labsCall(_SYS_PPOLL, uintptr(unsafe.Pointer(&requests)), 2, uintptr(unsafe.Pointer(&patience)), 0)
		if requests[0].occurred != 0 {
			labsCall(_SYS_KILL, 0, _SIGKILL, 0, 0)
		}
		if labsRun.isVirtual {
			labsWatchBaton()
		}
	}
}

func LabsIsOn() bool        { return labsIsOn }
func LabsIsVirtual() bool   { return faketime != 0 }
func LabsIsFirst() bool     { return labsIsFirst }
func LabsIsJudged() bool    { return labsRun.isJudged }
func LabsNotesPlaces() bool { return labsRun.notesPlaces }

// LabsArguments returns the command line, whatever the program has done to os.Args.
func LabsArguments() []string { return append([]string{}, argslice...) }
