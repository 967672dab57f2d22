package node

import (
	"path"
	"strings"
	"syscall"
	"syscall/js"
)

// The files of the simulated machine (src/harness/nodes/go/machine/file-system.ts). A call takes no time and lets no
// other goroutine run, so a log that is written to a file hardly changes a run.
type machineFiles struct {
	host js.Value
	// By file descriptor, from firstFile on.
	open []*openFile
}

type openFile struct {
	path    string
	at      int64
	appends bool
	// The names in a folder that have not been read yet.
	names []string
}

const (
	firstFile = 100
	// Sizes of what is no file.
	isMissing = -1
	isFolder  = -2
)

func absolute(name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	folder, _ := syscall.Getwd()
	return path.Join(folder, name)
}

func (m *machineFiles) size(name string) int64 { return int64(m.host.Call("size", name).Int()) }

func (m *machineFiles) file(fd int) *openFile {
	if fd < firstFile || fd-firstFile >= len(m.open) {
		return nil
	}
	return m.open[fd-firstFile]
}

func (m *machineFiles) Getpid() int { return first.node.ID() }

func (m *machineFiles) Open(name string, mode int, _ uint32) (int, error) {
	f := &openFile{path: absolute(name), appends: mode&syscall.O_APPEND != 0}
	switch size := m.size(f.path); {
	case size == isMissing && mode&syscall.O_CREAT == 0:
		return 0, syscall.ENOENT
	case size != isMissing && mode&syscall.O_EXCL != 0:
		return 0, syscall.EEXIST
	case size == isFolder:
		f.names = strings.FieldsFunc(m.host.Call("list", f.path).String(), func(c rune) bool { return c == '/' })
	case size == isMissing || mode&syscall.O_TRUNC != 0:
		m.host.Call("create", f.path)
	}
	m.open = append(m.open, f)
	return firstFile + len(m.open) - 1, nil
}

func (m *machineFiles) Close(fd int) error {
	if m.file(fd) != nil {
		m.open[fd-firstFile] = nil
	}
	return nil
}

func (m *machineFiles) Pread(fd int, b []byte, at int64) (int, error) {
	f := m.file(fd)
	if f == nil {
		// Standard input is empty.
		return 0, nil
	}
	return js.CopyBytesToGo(b, m.host.Call("read", f.path, at)), nil
}

func (m *machineFiles) Read(fd int, b []byte) (int, error) {
	at, _ := m.Seek(fd, 0, 1)
	count, err := m.Pread(fd, b, at)
	m.Seek(fd, int64(count), 1)
	return count, err
}

func (m *machineFiles) Pwrite(fd int, b []byte, at int64) (int, error) {
	f := m.file(fd)
	if f == nil {
		return 0, syscall.EBADF
	}
	return js.CopyBytesToJS(m.host.Call("room", f.path, at, len(b)), b), nil
}

func (m *machineFiles) Write(fd int, b []byte) (int, error) {
	whence := 1
	if f := m.file(fd); f != nil && f.appends {
		whence = 2
	}
	at, _ := m.Seek(fd, 0, whence)
	m.Seek(fd, int64(len(b)), 1)
	return m.Pwrite(fd, b, at)
}

func (m *machineFiles) Seek(fd int, offset int64, whence int) (int64, error) {
	f := m.file(fd)
	if f == nil {
		return 0, syscall.EBADF
	}
	if whence == 1 {
		offset += f.at
	} else if whence == 2 {
		offset += m.size(f.path)
	}
	if offset < 0 {
		return 0, syscall.EINVAL
	}
	f.at = offset
	return offset, nil
}

// ReadDirent gives each name with the length of its entry, in two bytes, before it.
func (m *machineFiles) ReadDirent(fd int, b []byte) (int, error) {
	count := 0
	for f := m.file(fd); f != nil && len(f.names) > 0 && count+2+len(f.names[0]) <= len(b); f.names = f.names[1:] {
		length := 2 + len(f.names[0])
		b[count], b[count+1] = byte(length), byte(length>>8)
		copy(b[count+2:], f.names[0])
		count += length
	}
	return count, nil
}

func (m *machineFiles) Stat(name string, st *syscall.Stat_t) error {
	switch size := m.size(absolute(name)); size {
	case isMissing:
		return syscall.ENOENT
	case isFolder:
		*st = syscall.Stat_t{Mode: syscall.S_IFDIR | 0o755}
	default:
		*st = syscall.Stat_t{Mode: syscall.S_IFREG | 0o644, Size: size}
	}
	return nil
}

func (m *machineFiles) Lstat(name string, st *syscall.Stat_t) error { return m.Stat(name, st) }

func (m *machineFiles) Fstat(fd int, st *syscall.Stat_t) error {
	if f := m.file(fd); f != nil {
		return m.Stat(f.path, st)
	}
	*st = syscall.Stat_t{}
	return nil
}

func (m *machineFiles) Unlink(name string) error { return m.move(name, "") }

func (m *machineFiles) Rename(from, to string) error { return m.move(from, absolute(to)) }

func (m *machineFiles) move(from, to string) error {
	switch m.size(absolute(from)) {
	case isMissing:
		return syscall.ENOENT
	case isFolder:
		return syscall.EISDIR
	}
	m.host.Call("move", absolute(from), to)
	return nil
}
