package conformance

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"
)

// Files tells what a program observes of files. It writes below the working directory, and observes the same as any user.
func Files(say func(name string, value interface{})) {
	try := func(name string, observe func() interface{}) { say(name, observe()) }
	defer func() {
		made, _ := filepath.Glob("p-*")
		for _, name := range made {
			os.RemoveAll(name)
		}
	}()
	text := func(name string) interface{} {
		b, err := os.ReadFile(name)
		return fmt.Sprintf("%q %v", b, err)
	}
	fresh := func(name string) string { os.WriteFile(name, []byte("hello"), 0644); return name }
	try("create-in-missing-folder", func() interface{} { return os.WriteFile("p-none/x", nil, 0644) })
	try("write-without-O_WRONLY", func() interface{} {
		f, _ := os.OpenFile("p-a", os.O_CREATE|os.O_APPEND, 0644)
		defer f.Close()
		_, err := f.WriteString("x")
		return err
	})
	try("read-with-O_WRONLY", func() interface{} {
		f, _ := os.OpenFile(fresh("p-b"), os.O_WRONLY, 0644)
		defer f.Close()
		_, err := io.ReadAll(f)
		return err
	})
	try("O_TRUNC-without-O_CREATE", func() interface{} { _, err := os.OpenFile("p-c", os.O_WRONLY|os.O_TRUNC, 0644); return err })
	try("empty-folder", func() interface{} { os.Mkdir("p-d", 0755); _, err := os.ReadDir("p-d"); return err })
	try("mkdir-twice", func() interface{} { os.Mkdir("p-e", 0755); return os.Mkdir("p-e", 0755) })
	try("rename-folder", func() interface{} { os.Mkdir("p-f", 0755); fresh("p-f/x"); return os.Rename("p-f", "p-g") })
	try("remove-all", func() interface{} {
		os.Mkdir("p-h", 0755)
		fresh("p-h/x")
		return fmt.Sprint(os.RemoveAll("p-h"), text("p-h/x"))
	})
	try("link", func() interface{} { return os.Link(fresh("p-i"), "p-j") })
	try("symlink", func() interface{} { return os.Symlink(fresh("p-k"), "p-l") })
	try("truncate", func() interface{} {
		f, _ := os.OpenFile(fresh("p-m"), os.O_RDWR, 0644)
		err := f.Truncate(0)
		f.Close()
		return fmt.Sprint(err, text("p-m"))
	})
	try("write-after-remove", func() interface{} {
		f, _ := os.Create("p-n")
		os.Remove("p-n")
		f.WriteString("x")
		f.Close()
		return text("p-n")
	})
	try("write-after-being-replaced", func() interface{} {
		f, _ := os.Create("p-o")
		os.Rename(fresh("p-p"), "p-o")
		f.WriteString("x")
		f.Close()
		return text("p-o")
	})
	try("reader-sees-later-write", func() interface{} {
		w, _ := os.Create("p-q")
		r, _ := os.Open("p-q")
		w.WriteString("x")
		w.Close()
		b, _ := io.ReadAll(r)
		return string(b)
	})
	try("unflushed-bufio", func() interface{} {
		f, _ := os.Create("p-r")
		bufio.NewWriter(f).WriteString("x")
		f.Close()
		return text("p-r")
	})
	try("append-then-rename", func() interface{} {
		f, _ := os.OpenFile(fresh("p-s"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0644)
		os.Rename("p-s", "p-t")
		f.WriteString("x")
		f.Close()
		return text("p-t")
	})
	try("size-of-appended", func() interface{} {
		f, _ := os.OpenFile(fresh("p-u"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0644)
		s, _ := f.Stat()
		return s.Size()
	})
	try("lstat-size", func() interface{} { s, _ := os.Lstat(fresh("p-v")); return s.Size() })
	try("modtime-is-recent", func() interface{} { s, _ := os.Stat(fresh("p-w")); return time.Since(s.ModTime()) < time.Minute })
	try("absolute-path", func() interface{} { p, _ := filepath.Abs(fresh("p-x")); return text(p) })
	try("parent-is-another-folder", func() interface{} { _, err := os.Stat("../" + fresh("p-y")); return errors.Is(err, os.ErrNotExist) })
	try("chdir", func() interface{} {
		os.Mkdir("p-z", 0755)
		err := os.Chdir("p-z")
		if err == nil {
			os.Chdir("..")
		}
		return err
	})
	try("glob", func() interface{} { fresh("p-1-2"); l, _ := filepath.Glob("p-*-2"); return l })
	try("temp-folder-exists", func() interface{} { _, err := os.Stat(os.TempDir()); return err })
	try("created-anew-for-each-line", func() interface{} {
		for _, line := range []string{"a long line", "short"} {
			f, _ := os.Create("p-anew")
			f.WriteString(line)
		}
		return text("p-anew")
	})
	try("two-writers-take-turns", func() interface{} {
		a, _ := os.Create("p-turns")
		b, _ := os.OpenFile("p-turns", os.O_WRONLY, 0)
		a.WriteString("a")
		b.WriteString("bbb")
		a.WriteString("a")
		return text("p-turns")
	})
	try("write-after-short-read", func() interface{} {
		f, _ := os.OpenFile(fresh("p-both"), os.O_RDWR, 0)
		f.Read(make([]byte, 2))
		f.WriteString("X")
		at, _ := f.Seek(0, io.SeekCurrent)
		rest, _ := io.ReadAll(f)
		return fmt.Sprintf("%d %s %v", at, rest, text("p-both"))
	})
	try("reopened-for-each-word", func() interface{} {
		seen := ""
		for _, word := range []string{"a", "b", "c", "d"} {
			f, _ := os.OpenFile("p-words", os.O_RDWR|os.O_APPEND|os.O_CREATE, 0644)
			before, _ := io.ReadAll(f)
			seen += string(before) + ","
			f.WriteString(word)
			if f.Close(); word == "c" {
				os.Remove("p-words")
			}
		}
		return fmt.Sprint(seen, text("p-words"))
	})
	try("reader-sees-truncation", func() interface{} {
		r, _ := os.Open(fresh("p-cut"))
		os.Create("p-cut")
		_, err := r.Read(make([]byte, 1))
		return err
	})
	try("one-read-gets-a-long-file", func() interface{} {
		os.WriteFile("p-long", make([]byte, 100000), 0644)
		f, _ := os.OpenFile("p-long", os.O_RDWR, 0)
		f.Read(make([]byte, 1))
		count, _ := f.Read(make([]byte, 200000))
		return count
	})
	try("at-offsets", func() interface{} {
		f, _ := os.Create("p-é")
		f.WriteAt([]byte("\xffé"), 2)
		b := make([]byte, 9)
		count, err := f.ReadAt(b, 1)
		return fmt.Sprint(b[:count], err, f.Sync())
	})
	try("mode", func() interface{} {
		os.Chmod(fresh("p-mode"), 0600)
		s, _ := os.Stat("p-mode")
		return s.Mode()
	})
	try("link-to-taken-name", func() interface{} { return os.Link("p-i", "p-j") })
	try("readlink", func() interface{} { return fmt.Sprint(os.Readlink("p-l")) })
	try("read-folder-as-file", func() interface{} { return text("p-g") })
	try("remove-full-folder", func() interface{} { return os.Remove("p-g") })
	try("mkdir-in-missing-folder", func() interface{} { return os.Mkdir("p-none/x", 0755) })
}
