// Package files draws calls of package os, and prints their results. These are the same on Linux and on the simulated machine.
package files

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math/rand"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"syscall"
	"testing"
	"time"
)

var rounds = flag.Int("rounds", 60, "number of sequences of calls")

type drawing struct {
	*rand.Rand
	top  string
	open []*os.File
}

func pick[T any](d *drawing, choices ...T) T { return choices[d.Intn(len(choices))] }

// No path leads above the top folder: ".." only follows a name, and links lead downwards.
func (d *drawing) path() string {
	name := func() string { return pick(d, "a", "a", "b", "b", "c", "ü") }
	return pick(d, name(), name(), name(), name(), name()+"/"+name(), name()+"/"+name(), name()+"/"+name()+"/"+name(),
		pick(d, name()+"/", "./"+name(), name()+"/.", name()+"/../"+name(), d.top+"/"+name()))
}

func (d *drawing) mode() fs.FileMode {
	return pick[fs.FileMode](d, 0o777, 0o755, 0o755, 0o755, 0o700, 0o700, 0o644, 0o500, 0o300)
}

func describe(info fs.FileInfo, err error) string {
	if err != nil {
		return err.Error()
	}
	if info.IsDir() {
		return fmt.Sprint(info.Mode())
	}
	return fmt.Sprint(info.Mode(), info.Size(), info.Sys().(*syscall.Stat_t).Nlink)
}

func (d *drawing) onPath() string {
	a, b := d.path(), d.path()
	switch d.Intn(17) {
	case 0, 1:
		return fmt.Sprintln("Mkdir", a, os.Mkdir(a, d.mode()))
	case 2:
		return fmt.Sprintln("MkdirAll", a, os.MkdirAll(a, 0o755))
	case 3:
		return fmt.Sprintln("WriteFile", a, os.WriteFile(a, []byte(filepath.Base(b)), d.mode()))
	case 4:
		content, err := os.ReadFile(a)
		return fmt.Sprintln("ReadFile", a, len(content), err)
	case 5:
		return fmt.Sprintln("Remove", a, os.Remove(a))
	case 6, 7:
		return fmt.Sprintln("Rename", a, b, os.Rename(a, b))
	case 8:
		return fmt.Sprintln("Stat", a, describe(os.Stat(a)), describe(os.Lstat(a)))
	case 9:
		entries, err := os.ReadDir(a)
		// Linux tells the types without a call of Lstat, which needs the right to search the folder.
		if _, denied := os.Stat(a + "/."); os.IsPermission(denied) {
			return ""
		}
		return fmt.Sprintln("ReadDir", a, len(entries), err)
	case 10:
		return fmt.Sprintln("Truncate", a, os.Truncate(a, int64(d.Intn(20)-1)))
	case 11:
		target := pick(d, "a", "b", "c/a", d.top+"/a/b")
		err := os.Symlink(target, a)
		read, readErr := os.Readlink(b)
		return fmt.Sprintln("Symlink", target, a, err, read, readErr)
	case 12:
		return fmt.Sprintln("Link", a, b, os.Link(a, b))
	case 13:
		return fmt.Sprintln("Chmod", a, os.Chmod(a, d.mode()))
	case 14:
		err := os.Chdir(a)
		folder, _ := os.Getwd()
		return fmt.Sprintln("Chdir", a, err, folder, describe(os.Stat("a")), os.Chdir(d.top))
	}
	flags := pick(d, os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR) | pick(d, 0, os.O_CREATE, os.O_CREATE, os.O_CREATE|os.O_EXCL) |
		pick(d, 0, 0, os.O_TRUNC, os.O_APPEND, os.O_SYNC)
	file, err := os.OpenFile(a, flags, d.mode())
	if err == nil {
		d.open = append(d.open, file)
	}
	return fmt.Sprintln("OpenFile", a, flags&3, flags&os.O_CREATE != 0, flags&os.O_EXCL != 0, flags&os.O_TRUNC != 0, err)
}

func (d *drawing) onFile(file *os.File) string {
	buffer, at := []byte("0123456789")[d.Intn(10):], int64(d.Intn(30))
	show := func(value interface{}, err error) string { return fmt.Sprintf("%v %q %v\n", value, buffer, err) }
	if info, err := file.Stat(); err == nil && info.IsDir() {
		file.Seek(0, io.SeekStart)
		if _, denied := os.Stat(file.Name() + "/."); denied != nil {
			return ""
		}
		names, err := file.Readdirnames(0)
		sort.Strings(names)
		return "Readdirnames " + show(names, err)
	}
	switch d.Intn(12) {
	case 0, 1:
		return "Read " + show(file.Read(buffer))
	case 2:
		return "ReadAt " + show(file.ReadAt(buffer, at))
	case 3, 4, 5:
		return "Write " + show(file.Write(buffer))
	case 6:
		return "WriteAt " + show(file.WriteAt(buffer, at))
	case 7, 8:
		return "Seek " + show(file.Seek(at-10, d.Intn(3)))
	case 9:
		return "Truncate " + show(file.Sync(), file.Truncate(at))
	case 10:
		return "Stat " + show(describe(file.Stat()), nil)
	}
	return "Close " + show(nil, file.Close())
}

func TestDrawn(t *testing.T) {
	syscall.Umask(0o022)
	for round := 0; round < *rounds; round++ {
		// The name has the same length everywhere, since it is a part of the sizes of links.
		top := fmt.Sprintf("/tmp/labs-files-%010d", rand.New(rand.NewSource(time.Now().UnixNano())).Int31())
		d := &drawing{Rand: rand.New(rand.NewSource(int64(round))), top: top}
		if err := os.Mkdir(top, 0o755); err != nil || os.Chdir(top) != nil {
			t.Fatal(err)
		}
		show := func(text string) { fmt.Print(strings.ReplaceAll(text, top, "TOP")) }
		for step := 0; step < 100; step++ {
			if len(d.open) > 0 && d.Intn(3) == 0 {
				show(d.onFile(pick(d, d.open...)))
			} else {
				show(d.onPath())
			}
		}
		filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
			show(fmt.Sprintln("at the end", path, describe(entry.Info()), err))
			if entry.IsDir() {
				os.Chmod(path, 0o755)
			}
			return nil
		})
		for _, file := range d.open {
			file.Close()
		}
		show(fmt.Sprintln("RemoveAll", os.RemoveAll(top), describe(os.Stat(top))))
	}
}

func TestBadNames(t *testing.T) {
	os.Chdir(t.TempDir())
	for _, name := range []string{"", strings.Repeat("x", 256), strings.Repeat("x/", 3000), "a\x00b"} {
		_, err := os.Create(name)
		fmt.Println(errors.Unwrap(err), errors.Unwrap(os.Mkdir(name, 0o755)), errors.Unwrap(os.Remove(name)))
	}
}

func TestTimes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "log")
	modified := func() time.Time {
		info, _ := os.Stat(path)
		return info.ModTime()
	}
	os.WriteFile(path, nil, 0o644)
	before := modified()
	time.Sleep(50 * time.Millisecond)
	fmt.Println(time.Since(before).Round(time.Minute), modified().Equal(before))
	os.WriteFile(path, []byte("later"), 0o644)
	fmt.Println(modified().After(before))
	fmt.Println(os.Chtimes(path, time.Time{}.AddDate(2000, 0, 0), time.Unix(1e9, 0)), modified().Unix())
	written := os.WriteFile(os.DevNull, []byte("nothing"), 0)
	content, err := os.ReadFile(os.DevNull)
	fmt.Println(written, content, err)
}
