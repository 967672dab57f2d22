package files

// Solutions write, read or even open a file for every word, and each request is an event of the run. So writes are
// collected, reads fetch more than was asked for, and a file that is appended to stays open for a moment. No program can
// tell: whatever could show the difference empties these buffers first.

import (
	"io"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labsnode"
)

const (
	readBytesMin   = 16 << 10
	bufferBytesMax = 1 << 20
	// After a longer pause a program may expect that another process has changed a file.
	pauseMsMax = 5
)

type inode struct {
	// Counts this process's changes.
	version int
	// The one descriptor with collected writes.
	writer *descriptor
}

type opening struct {
	path  string
	flags int
}

type descriptor struct {
	opening
	fd    int
	inode *inode
	// The generation in which the path led to this file.
	openedIn int
	// Collected writes, and the error of earlier ones.
	unwritten []byte
	failure   error
	// Bytes that were read ahead, whether the file ends behind them, and its attributes.
	unread  []byte
	isAtEnd bool
	stat    *syscall.Stat_t
	// These three hold for one generation, and one version of the inode.
	generation, version int
	// It has been opened again, so its offset has to be 0.
	isReopened bool
	isParked   bool
}

var (
	descriptors = map[int]*descriptor{}
	inodes      = map[uint64]*inode{}
	// The descriptors with collected writes, in the order of their first ones.
	writers []*descriptor
	// The descriptors that the program has closed, and that are still open. It may have reopened some.
	parked   []*descriptor
	parkedBy = map[opening]*descriptor{}
	// A generation ends when the program may have learned of a change.
	generation int
	lastUseMs  int64
	// Holds a value during a system call, so that those of several goroutines keep their order.
	turn = make(chan struct{}, 1)
	// A goroutine is about to pass the collected writes on.
	isFlushDue bool
)

func enter() {
	turn <- struct{}{}
	if node.NowMs()-lastUseMs > pauseMsMax {
		expire()
	}
	lastUseMs = node.NowMs()
}

func leave() { <-turn }

// Forget comes after a message from another process.
func Forget() { generation++ }

// Flush comes before a message to another process.
func Flush() {
	if Forget(); len(writers) == 0 {
		return
	}
	enter()
	defer leave()
	expire()
}

func expire() {
	flushWrites()
	generation++
	for _, d := range parked {
		delete(parkedBy, d.opening)
		if d.isParked {
			d.close()
		}
	}
	parked = nil
}

func flushWrites() {
	for _, d := range writers {
		if _, err := request("write", d.fd, d.unwritten, nil); err != nil {
			d.failure = err
		}
		d.unwritten, d.inode.writer = nil, nil
	}
	writers = nil
}

// flushSoon runs when the goroutine that writes has to wait for anything.
func flushSoon() {
	enter()
	defer leave()
	isFlushDue = false
	flushWrites()
}

func (d *descriptor) close() {
	delete(descriptors, d.fd)
	node.Notify("os.close", "["+strconv.Itoa(d.fd)+"]")
}

func (d *descriptor) isFresh() bool {
	return d.generation == generation && d.version == d.inode.version
}

// rewind drops what was read ahead, and moves the file's offset to where the program believes it to be.
func (d *descriptor) rewind() {
	if d.isReopened {
		flushWrites()
		request("seek", d.fd, 0, io.SeekStart)
	} else if len(d.unread) > 0 {
		request("seek", d.fd, -len(d.unread), io.SeekCurrent)
	}
	d.unread, d.isAtEnd, d.stat, d.isReopened = nil, false, nil, false
}

func (client) Open(path string, flags int, mode uint32) (int, error) {
	enter()
	defer leave()
	if d := parkedBy[opening{path, flags}]; d != nil && d.openedIn != generation {
		expire()
	} else if d != nil && d.isParked {
		d.isParked, d.isReopened, d.unread = false, true, nil
		d.inode.version++
		return d.fd, nil
	}
	flushWrites()
	d := &descriptor{opening: opening{path, flags}, openedIn: generation, generation: generation}
	answer, err := request("open", path, flags, mode)
	if err != nil {
		expire()
		return 0, err
	}
	// The descriptor, the attributes, and the beginning of a file that is only read.
	fields := strings.SplitN(answer, " ", 3)
	st := statIn(fields[1])
	if inodes[st.Ino] == nil {
		inodes[st.Ino] = &inode{}
	}
	d.fd, d.inode, d.stat = numberIn(fields[0]), inodes[st.Ino], &st
	if flags&syscall.O_TRUNC != 0 {
		d.inode.version++
	}
	if d.version = d.inode.version; len(fields) == 3 {
		d.unread = bytesIn(fields[2])
		d.isAtEnd = int64(len(d.unread)) == st.Size
	}
	descriptors[d.fd] = d
	return d.fd, nil
}

// mayPark tells whether opening the file again would succeed, and change nothing.
func (d *descriptor) mayPark() bool {
	other := parkedBy[d.opening]
	return d.flags&(syscall.O_APPEND|syscall.O_TRUNC|syscall.O_EXCL) == syscall.O_APPEND &&
		d.openedIn == generation && (other == nil || other == d)
}

// opened is nil for a standard stream, and for a number that is not open.
func opened(fd int) *descriptor {
	if d := descriptors[fd]; d != nil && !d.isParked {
		return d
	}
	return nil
}

func (client) Close(fd int) error {
	enter()
	defer leave()
	d := opened(fd)
	switch {
	case d == nil && fd > syscall.Stderr:
		return syscall.EBADF
	case d == nil:
		return nil
	case d.mayPark():
		if d.isParked = true; parkedBy[d.opening] == nil {
			parked, parkedBy[d.opening] = append(parked, d), d
		}
	default:
		flushWrites()
		d.close()
	}
	return d.failure
}

func (client) Read(fd int, b []byte) (int, error) {
	d := opened(fd)
	if d == nil || len(b) == 0 {
		return fill(b, "read", fd, len(b), nil)
	}
	enter()
	defer leave()
	if !d.isFresh() || len(d.unread) < len(b) && !d.isAtEnd {
		flushWrites()
		if !d.isFresh() {
			d.rewind()
		}
		d.generation, d.version = generation, d.inode.version
		answer, err := request("read", fd, len(b)+readBytesMin, nil)
		if err != nil {
			return 0, err
		}
		more := bytesIn(answer)
		d.unread, d.isAtEnd, d.stat = append(d.unread, more...), len(more) < len(b)+readBytesMin, nil
	}
	count := copy(b, d.unread)
	// A program that reads on at the end waits for more.
	d.unread, d.isAtEnd = d.unread[count:], d.isAtEnd && count > 0
	return count, nil
}

func (client) Write(fd int, b []byte) (int, error) {
	d := opened(fd)
	if d == nil || len(b) == 0 || d.flags&(syscall.O_WRONLY|syscall.O_RDWR) == 0 {
		answer, err := Call("write", fd, b, nil)
		return numberIn(answer), err
	}
	enter()
	defer leave()
	if other := d.inode.writer; other != nil && other != d || len(d.unwritten) > bufferBytesMax {
		flushWrites()
	}
	if d.failure != nil {
		return 0, d.failure
	}
	d.isReopened = false
	d.rewind()
	if d.inode.version++; d.inode.writer == nil {
		writers, d.inode.writer = append(writers, d), d
	}
	d.unwritten = append(d.unwritten, b...)
	if !isFlushDue {
		isFlushDue = true
		go flushSoon()
	}
	return len(b), nil
}

func (client) Seek(fd int, offset int64, whence int) (int64, error) {
	enter()
	defer leave()
	flushWrites()
	if d := opened(fd); d != nil {
		d.rewind()
	}
	answer, err := request("seek", fd, offset, whence)
	return int64(numberIn(answer)), err
}

func (client) Fstat(fd int, st *syscall.Stat_t) error {
	d := opened(fd)
	if d == nil || d.stat == nil || !d.isFresh() || node.NowMs() != lastUseMs {
		return stat(st, "fstat", fd)
	}
	*st, d.stat = *d.stat, nil
	return nil
}
