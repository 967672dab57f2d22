import { existsSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { changeFiles } from '../../../../../bench/change-files.mjs';
import { type CliRun, folderWith, labs } from '../../../../cli/labs.ts';

/**
 * As in MIT's handout of 2026, the tests start the server as a program, from the package that they are in. Each number has a
 * comment with its name. The tests reach theirs in different ways, and fail with all that they have seen.
 */
const FILES = {
  'go.mod': 'module example.edu/course\n\ngo 1.19\n',
  'main/kvd.go': 'package main\n\nimport "example.edu/course/kv"\n\nfunc main() { kv.Serve() }\n',
  'tester/tester.go': `package tester

import "fmt"

var Seen []any

func See(values ...any) { Seen = append(Seen, values...) }

func Notef(format string, values ...any) { See(fmt.Sprintf(format, values...)) }

func Limit() int { return /*tester*/ 1000 }

func Dotted() int { return /*dotted*/ 1000 }
`,
  'kv/server.go': `package kv

import "fmt"
import "example.edu/course/tester"

func Serve() {
	tester.Notef("%d", /*server*/ 1000)
	fmt.Println(tester.Seen, size)
}
`,
  'kv/client.go': `package kv

import "runtime"
import . "example.edu/course/tester"

const size = /*constant*/ 1000

type clerk struct{ inner }
type inner struct{}
type reply struct{}
type alias = reply

func (inner) String() string { return string(rune(/*method*/ 1000)) }

func (alias) String() string { return string(rune(/*alias*/ 1000)) }

var _ = register()

var start = /*literal*/ 1000

func register() bool { See(/*variable*/ 1000); return true }

func init() { See(/*init*/ 1000, Dotted()) }

//lines
func line() int { _, _, line, _ := runtime.Caller(0); return line }
`,
  'kv/tagged.go': `//go:build !never\n\n${seeing('"tagged"')}`,
  'kv/spare.go': seeing('"spare"'),
  'kv/kv_test.go': `package kv

import (
	"os/exec"
	"testing"

	"example.edu/course/tester"
)

func TestSeen(t *testing.T) {
	output, err := exec.Command("../main/kvd").Output()
	func() {
		defer func() { tester.See(recover() == nil) }()
		panic(nil)
	}()
	t.Fatal(clerk{}, reply{}, size, start, line(), tester.Limit(), tester.Seen, err, string(output))
}
`,
  'kv/outside_test.go': 'package kv_test\n\nimport _ "example.edu/course/kv"\n',
};

/** The names of the numbers that the test binary gets from the package's own code. */
export const REACHED = ['dotted', 'constant', 'method', 'alias', 'variable', 'literal', 'init'];

const FIXED_TIME = new Date('2026-01-01');

/** A file of the package that shows a value to tests and server. */
export function seeing(value: string, declarations = ''): string {
  return `package kv\n\nimport "example.edu/course/tester"\n${declarations}\nfunc init() { tester.See(${value}) }\n`;
}

/** A small module with a cache of its own. */
export class EditedModule {
  readonly folder = folderWith(FILES);
  readonly cache = join(folderWith({}), 'labs');
  readonly #env = { XDG_CACHE_HOME: join(this.cache, '..'), NODE_DEBUG: 'child_process' };
  #number = 1000;

  change(changes: Record<string, string | string[] | null>): void {
    changeFiles(this.folder, changes);
  }

  /** Gives a number a value that none has had. From the second time on, its file keeps its size and its time. */
  renumber(name: string): void {
    const [file] = Object.entries(FILES).find(([, text]) => text.includes(`/*${name}*/`));
    const path = join(this.folder, file);
    writeFileSync(path, readFileSync(path, 'utf8').replace(new RegExp(`(?<=${name}\\*/ )\\d+`), `${++this.#number}`));
    utimesSync(path, FIXED_TIME, FIXED_TIME);
  }

  /** The names of the binaries in the cache, which are made from their bytes. */
  binaries(): string[] {
    return existsSync(this.cache) ? readdirSync(this.cache).filter((name) => /\.(elf|wasm)$/.test(name)) : [];
  }

  /** Runs a command. `calls` has the calls of `go` and of its tools that `labs` has made itself, sorted. */
  async labs(...args: string[]): Promise<CliRun & { calls: string[] }> {
    const run = await labs(args, { cwd: this.folder, env: this.#env });
    const calls = [...run.stderr.matchAll(/args: \[\s*'(go|\S+\/pkg\/tool\/\S+)',\s*'([^']*)'/g)].map(
      ([, program, verb]) => (program === 'go' ? `go ${verb}` : basename(program)),
    );
    return { ...run, calls: calls.sort() };
  }
}

export const TEST = ['test', '--course', 'handout', '--seeds', '1', '--reporter', 'json'];
