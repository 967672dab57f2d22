// Package exec takes the place of os/exec under `labs go test`. A command is a Go program of the same module, and runs as
// a process of the simulated machine (src/languages/go/wasm/machine/machine.ts).
package exec

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"MODULE/labsnode"
)

// Cmd is a command. Standard input is empty, and standard error goes where standard output goes.
type Cmd struct {
	Path, Dir      string
	Args, Env      []string
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	Process        *Process
	ProcessState   *ProcessState
}

var ErrNotFound = errors.New("executable file not found in $PATH")

// LookPath finds only what is a path already.
func LookPath(file string) (string, error) {
	if strings.Contains(file, "/") {
		return file, nil
	}
	return "", ErrNotFound
}

func Command(name string, args ...string) *Cmd {
	return &Cmd{Path: name, Args: append([]string{name}, args...)}
}

func (c *Cmd) String() string { return strings.Join(c.Args, " ") }

// The ways of a process's output, as the machine numbers them.
const (
	discarded = iota
	shown
	collected
)

func (c *Cmd) output() (io.Writer, int) {
	w := c.Stdout
	if w == nil {
		w = c.Stderr
	}
	switch w {
	case nil:
		return nil, discarded
	case os.Stdout, os.Stderr:
		return nil, shown
	}
	return w, collected
}

func (c *Cmd) Start() error {
	if c.Process != nil {
		return errors.New("exec: already started")
	}
	folder, _ := filepath.Abs(c.Dir)
	env := c.Env
	if env == nil {
		env = os.Environ()
	}
	words := append([]string{folder, c.Path, strconv.Itoa(len(env))}, env...)
	_, way := c.output()
	answer, ok := (<-node.Ask("start", way, strings.Join(append(words, c.Args[1:]...), "\x00"))).Data()
	if !ok {
		return &os.PathError{Op: "fork/exec", Path: c.Path, Err: errors.New(answer)}
	}
	pid, _ := strconv.Atoi(answer)
	c.Process = &Process{Pid: pid}
	return nil
}

// Wait also writes the output that has been collected.
func (c *Cmd) Wait() error {
	if c.Process == nil {
		return errors.New("exec: not started")
	}
	if c.ProcessState != nil {
		return errors.New("exec: Wait was already called")
	}
	state, _ := c.Process.Wait()
	c.ProcessState = state
	if w, way := c.output(); way == collected {
		if _, err := io.WriteString(w, state.output); err != nil {
			return err
		}
	}
	if !state.Success() {
		return &ExitError{ProcessState: state}
	}
	return nil
}

func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

func (c *Cmd) Output() ([]byte, error) {
	var output bytes.Buffer
	c.Stdout = &output
	err := c.Run()
	return output.Bytes(), err
}

func (c *Cmd) CombinedOutput() ([]byte, error) { return c.Output() }

// Process is os.Process, which can do nothing in WebAssembly.
type Process struct{ Pid int }

func (p *Process) Kill() error {
	<-node.Ask("kill", p.Pid, "")
	return nil
}

// Signal ends the process, whatever the signal.
func (p *Process) Signal(os.Signal) error { return p.Kill() }

func (p *Process) Wait() (*ProcessState, error) {
	answer, _ := (<-node.Ask("wait", p.Pid, "")).Data()
	number, output, _ := strings.Cut(answer, " ")
	code, _ := strconv.Atoi(number)
	return &ProcessState{code, output}, nil
}

type ProcessState struct {
	// -1: the process was killed.
	code   int
	output string
}

func (s *ProcessState) ExitCode() int { return s.code }
func (s *ProcessState) Exited() bool  { return s.code >= 0 }
func (s *ProcessState) Success() bool { return s.code == 0 }

func (s *ProcessState) String() string {
	if !s.Exited() {
		return "signal: killed"
	}
	return "exit status " + strconv.Itoa(s.code)
}

type ExitError struct {
	*ProcessState
	Stderr []byte
}

func (e *ExitError) Error() string { return e.ProcessState.String() }
