// Package files gives Go's os package the directory that all processes of a MapReduce job share.
//
// A file is read when it is opened. What a program writes is collected. The shared directory gets it when the program
// closes the file, calls the coordinator or uses another file; what it only appends, when others could notice. A program
// that ends before has not written it.
package files

import (
	"fmt"
	"os"
	"path"
	"sort"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labsnode"
)

// File descriptors below this number are the standard streams.
const firstFD = 100

type directory struct {
	node *node.Node
	pid  int
	// By file descriptor; nil: closed.
	open []*file
	// Files that are only appended to, closed or not: some programs open one for every line.
	appended []*file
}

type file struct {
	name    string
	content []byte
	at      int
	// The part of the content that the shared directory does not have yet.
	dirtyFrom, dirtyTo int
	appends            bool
	// It may not be there yet.
	isNew bool
	// The names in a directory that has been opened; nil: it is a file.
	entries []string
}

var shared *directory

// The shared directory is the working directory of the program. Packages of the submission may ask for their process's id
// when they are initialized, which is later.
func init() {
	n, config := node.First()
	pid, isWorker := node.Object(config.Options)["pid"].(int)
	if !isWorker {
		pid = 1
	}
	shared = &directory{node: n, pid: pid}
	syscall.LabsFiles = shared
	temporary := 0
	os.LabsTemporary = func() string {
		temporary++
		return fmt.Sprintf("%d%05d", pid, temporary)
	}
}

// Flush makes everything visible that the program has written.
func Flush() {
	for _, f := range shared.open {
		if f != nil {
			shared.flush(f)
		}
	}
	appended := shared.appended
	shared.appended = nil
	for _, f := range appended {
		shared.flush(f)
	}
}

func (d *directory) flush(f *file) error {
	from, to := f.dirtyFrom, f.dirtyTo
	if from == to && !f.isNew {
		return nil
	}
	f.dirtyFrom, f.dirtyTo, f.isNew = 0, 0, false
	place := "end"
	if !f.appends {
		place = strconv.Itoa(node.Units(string(f.content[:from])))
	}
	return d.write(f.name, string(f.content[from:to]), place)
}

func (d *directory) write(args ...string) error {
	if _, ok := d.node.Request("write", args...); !ok {
		return syscall.ENOSPC
	}
	return nil
}

// nameOf makes a plain name of a path: the shared directory has no folders.
func nameOf(name string) string {
	return strings.ReplaceAll(path.Clean("/" + name)[1:], "/", ":")
}

// entries returns what is in a folder. A folder exists when a file in it does.
func (d *directory) entries(folder string) []string {
	Flush()
	list, _ := d.node.Request("list")
	names := map[string]bool{}
	for _, name := range node.Values(list) {
		rest := name.(string)
		if folder != "" {
			if !strings.HasPrefix(rest, folder+":") {
				continue
			}
			rest = rest[len(folder)+1:]
		}
		names[strings.SplitN(rest, ":", 2)[0]] = true
	}
	entries := make([]string, 0, len(names))
	for name := range names {
		entries = append(entries, name)
	}
	sort.Strings(entries)
	return entries
}

func (d *directory) exists(name string) bool {
	folder, last := "", name
	if colon := strings.LastIndexByte(name, ':'); colon >= 0 {
		folder, last = name[:colon], name[colon+1:]
	}
	entries := d.entries(folder)
	i := sort.SearchStrings(entries, last)
	return name == "" || i < len(entries) && entries[i] == last
}

func (d *directory) Getpid() int { return d.pid }

func (d *directory) Open(path string, mode int, _ uint32) (int, error) {
	f := &file{name: nameOf(path), appends: mode&syscall.O_APPEND != 0}
	const appendOnly = syscall.O_WRONLY | syscall.O_APPEND | syscall.O_CREAT
	switch {
	case mode&(appendOnly|syscall.O_TRUNC|syscall.O_EXCL) == appendOnly:
		f = d.appender(f.name)
	case mode&syscall.O_EXCL != 0 && d.exists(f.name):
		return 0, syscall.EEXIST
	case mode&(syscall.O_EXCL|syscall.O_TRUNC) != 0:
		if err := d.write(f.name, ""); err != nil {
			return 0, err
		}
	default:
		if err := d.load(f, mode&syscall.O_CREAT != 0); err != nil {
			return 0, err
		}
	}
	d.open = append(d.open, f)
	return firstFD + len(d.open) - 1, nil
}

// appender returns the file that collects what is appended to a name.
func (d *directory) appender(name string) *file {
	for _, f := range d.appended {
		if f.name == name {
			return f
		}
	}
	f := &file{name: name, appends: true, isNew: true}
	d.appended = append(d.appended, f)
	return f
}

// load reads a file or a folder.
func (d *directory) load(f *file, mayCreate bool) error {
	Flush()
	if f.name != "" {
		if content, ok := d.node.Request("read", f.name); ok {
			f.content = []byte(node.Values("[" + content + "]")[0].(string))
			return nil
		}
	}
	f.entries = d.entries(f.name)
	if len(f.entries) > 0 || f.name == "" {
		return nil
	}
	f.entries = nil
	if mayCreate {
		return d.write(f.name, "")
	}
	return syscall.ENOENT
}

func (d *directory) of(fd int) (*file, error) {
	if i := fd - firstFD; i >= 0 && i < len(d.open) && d.open[i] != nil {
		return d.open[i], nil
	}
	return nil, syscall.EBADF
}

func (d *directory) Close(fd int) error {
	f, err := d.of(fd)
	if err != nil {
		return err
	}
	d.open[fd-firstFD] = nil
	for _, appended := range d.appended {
		if appended == f {
			return nil
		}
	}
	return d.flush(f)
}

func (d *directory) Read(fd int, b []byte) (int, error) {
	f, err := d.of(fd)
	if err != nil {
		return 0, err
	}
	n, err := d.Pread(fd, b, int64(f.at))
	f.at += n
	return n, err
}

func (d *directory) Pread(fd int, b []byte, offset int64) (int, error) {
	f, err := d.of(fd)
	switch {
	case err != nil:
		return 0, err
	case f.entries != nil:
		return 0, syscall.EISDIR
	case int(offset) >= len(f.content):
		return 0, nil
	}
	return copy(b, f.content[offset:]), nil
}

func (d *directory) Write(fd int, b []byte) (int, error) {
	f, err := d.of(fd)
	if err != nil {
		return 0, err
	}
	if f.appends {
		f.at = len(f.content)
	}
	n, err := d.Pwrite(fd, b, int64(f.at))
	f.at += n
	return n, err
}

func (d *directory) Pwrite(fd int, b []byte, offset int64) (int, error) {
	f, err := d.of(fd)
	if err != nil {
		return 0, err
	}
	end := int(offset) + len(b)
	if missing := end - len(f.content); missing > 0 {
		f.content = append(f.content, make([]byte, missing)...)
	}
	if f.dirtyFrom == f.dirtyTo {
		f.dirtyFrom, f.dirtyTo = int(offset), end
	}
	if int(offset) < f.dirtyFrom {
		f.dirtyFrom = int(offset)
	}
	if end > f.dirtyTo {
		f.dirtyTo = end
	}
	return copy(f.content[offset:end], b), nil
}

func (d *directory) Seek(fd int, offset int64, whence int) (int64, error) {
	f, err := d.of(fd)
	if err != nil {
		return 0, err
	}
	to := int(offset) + [...]int{0, f.at, len(f.content)}[whence]
	if to < 0 {
		return 0, syscall.EINVAL
	}
	f.at = to
	return int64(to), nil
}

// ReadDirent writes entries as Go reads them on js/wasm: the length of the whole entry in two bytes, and the name.
func (d *directory) ReadDirent(fd int, b []byte) (int, error) {
	f, err := d.of(fd)
	if err != nil {
		return 0, err
	}
	n := 0
	for ; f.at < len(f.entries); f.at++ {
		name := f.entries[f.at]
		length := 2 + len(name)
		if n+length > len(b) {
			break
		}
		b[n], b[n+1] = byte(length), byte(length>>8)
		n += copy(b[n+2:], name) + 2
	}
	return n, nil
}

func (d *directory) Fstat(fd int, st *syscall.Stat_t) error {
	f, err := d.of(fd)
	if err != nil {
		return err
	}
	st.Size, st.Mode = int64(len(f.content)), syscall.S_IFREG|0o644
	if f.entries != nil {
		st.Mode = syscall.S_IFDIR | 0o755
	}
	return nil
}

func (d *directory) Stat(path string, st *syscall.Stat_t) error {
	fd, err := d.Open(path, syscall.O_RDONLY, 0)
	if err != nil {
		return err
	}
	d.Fstat(fd, st)
	return d.Close(fd)
}

// Lstat is asked before every rename whether the new name is a folder's. There it costs no reading of the file.
func (d *directory) Lstat(path string, st *syscall.Stat_t) error {
	name := nameOf(path)
	switch {
	case !d.exists(name):
		return syscall.ENOENT
	case name == "" || len(d.entries(name)) > 0:
		st.Mode = syscall.S_IFDIR | 0o755
	default:
		st.Mode = syscall.S_IFREG | 0o644
	}
	return nil
}

func (d *directory) Unlink(path string) error {
	name := nameOf(path)
	if !d.exists(name) {
		return syscall.ENOENT
	}
	d.node.Request("remove", name)
	return nil
}

// Rename moves open files along, which stay the same files.
func (d *directory) Rename(from, to string) error {
	from, to = nameOf(from), nameOf(to)
	Flush()
	if _, ok := d.node.Request("rename", from, to); !ok {
		return syscall.ENOENT
	}
	for _, f := range d.open {
		if f != nil && f.name == from {
			f.name = to
		}
	}
	return nil
}
