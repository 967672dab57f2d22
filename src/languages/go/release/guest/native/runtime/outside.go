package runtime

import (
	"internal/bytealg"
	"unsafe"
)

// labsIsOutside tells whether a path leads out of the run's own folders and those of the system. The module's copy has no
// neighbours, so "../fixtures" would be absent, and filepath.Abs would turn it into "/fixtures".
func labsIsOutside(path string) bool {
	var walk labsWalk
	if !labsHasPrefix(path, "/") {
		var folder [labsPathBytes]byte
		length := labsCall(_SYS_GETCWD, uintptr(unsafe.Pointer(&folder)), labsPathBytes, 0, 0)
		if length <= 0 {
			// The working folder has been removed.
			return false
		}
		walk = walk.along(LabsWithinRun(unsafe.String(&folder[0], length-1)))
	}
	switch walk = walk.along(path); walk.top {
	case "", "src", "programs", "tmp", "var", "bin", "dev", "etc", "lib", "proc", "sys", "usr":
		return walk.top != walk.firstTop
	}
	return true
}

// labsWalk follows a path by its names alone.
type labsWalk struct {
	depth int
	// The folder just below the root in which it is now, and the first such folder.
	top, firstTop string
}

func (w labsWalk) along(path string) labsWalk {
	for path != "" {
		name := path
		if end := bytealg.IndexByteString(path, '/'); end >= 0 {
			name = path[:end]
		}
		path = path[min(len(name)+1, len(path)):]
		switch name {
		case "", ".":
		case "..":
			if w.depth = max(0, w.depth-1); w.depth == 0 {
				w.top = ""
			}
		default:
			if w.depth++; w.depth == 1 {
				w.top = name
			}
		}
		if w.firstTop == "" {
			w.firstTop = w.top
		}
	}
	return w
}
