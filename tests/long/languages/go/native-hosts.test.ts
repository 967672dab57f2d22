import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { folderWith, folderWithLabs } from '../../../cli/labs.ts';
import { gradesIn } from '../../../example-class.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

const store = (megabytes: number) =>
  `package kv\nimport "bytes"\nvar kept []byte\nfunc Load() { kept = bytes.Repeat([]byte{1}, ${megabytes}<<20) }\n`;

/** A script for `node --require`, after which the matching files of /proc are absent. */
const without = (files: RegExp) => `const fs = require('node:fs');
for (const name of ['readFileSync', 'existsSync']) {
  const real = fs[name];
  fs[name] = (path, ...rest) => real(${files}.test(path) ? path + '-absent' : path, ...rest);
}
require('node:module').syncBuiltinESMExports();`;

const FILES = {
  'grading.config.json': JSON.stringify({
    version: 1,
    handout: 'handout',
    submission: 'handout',
    studentFiles: ['kv/kv.go'],
    limits: { memoryMb: 64 },
  }),
  'handout/go.mod': 'module school\n',
  'handout/kv/kv.go': store(0),
  // The program sleep takes real time, in which labs sees the memory.
  'handout/kv/kv_test.go': `package kv
import ("os/exec"; "testing")
func TestLoad(t *testing.T) { if Load(); len(kept) > 1<<20 { exec.Command("sleep", "60").Run() } }
`,
  'modest/ann/kv/kv.go': store(1),
  'greedy/bob/kv/kv.go': store(160),
  'beside.txt': 'beside',
  'app/go.mod': 'module app\n',
  'app/data.txt': 'mine',
  'app/app_test.go': `package app
import ("os"; "runtime"; "testing")
func TestSystem(t *testing.T) { t.Log("runs on", runtime.GOOS) }
func TestLinks(t *testing.T) {
	target, _ := os.Readlink("inner")
	os.WriteFile("inner", []byte("changed"), 0o600)
	data, _ := os.ReadFile("data.txt")
	outer, _ := os.ReadFile("outer")
	t.Log(target, string(data), string(outer))
}
`,
  'saved-settings': 'GOEXPERIMENT=arenas\n',
  'no-children.cjs': without(/^\/proc\/.*\/children$/),
  'no-memory.cjs': without(/^\/proc\/\d+\/status$/),
  'no-memfd.c': `#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>
int main(int count, char **words) {
  struct sock_filter steps[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_memfd_create, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {4, steps};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) || execvp(words[1], words + 1);
}`,
};

const GO_TEST = 'labs go test -C app -vet off -v -run System';

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('on a user’s computer', () => {
  const cwd = folderWith(FILES);
  const PATH = `${folderWithLabs()}:${process.env.PATH}`;

  /** The exit code of a line in the shell, then its standard error and its output. */
  function type(line: string, variables = {}): string {
    const env = { ...process.env, PATH, NO_COLOR: '1', ...variables };
    const { status, stdout, stderr } = spawnSync('sh', ['-c', line], { cwd, env, encoding: 'utf8' });
    return `${status}: ${stderr}${stdout}`;
  }
  const preloading = (script: string) => ({ NODE_OPTIONS: `--require ${join(cwd, script)}` });
  const gradedTest = (run: string) => gradesIn(cwd, run).submissions[0].tests[0];

  test('without memfd_create, tests run in WebAssembly, and each command gives the reason', () => {
    expect(type('gcc -o no-memfd no-memfd.c')).toBe('0: ');
    expect(type(GO_TEST)).toMatch(/^0: .*runs on linux/s);
    expect(type(`./no-memfd ${GO_TEST}`)).toMatch(/^0: note: .*WebAssembly.*memfd_create.*runs on js/s);
    expect(type(`./no-memfd ${GO_TEST} -machine wasm`)).not.toContain('memfd_create');
    expect(type(`./no-memfd ${GO_TEST} -machine native`)).toMatch(/^2: error: .*memfd_create.*--machine wasm/s);
    const report = type('./no-memfd labs test --reporter json');
    expect(report).toMatch(/^0: .*memfd_create.*"machine": "wasm"/s);
    expect(report).toContain(`"edition": ${EDITION}`);
    expect(type('./no-memfd labs doctor --go')).toMatch(/poor +go tests .*memfd_create/s);
  });

  test('with few open files, tests run in WebAssembly', () => {
    expect(type(`ulimit -n 512; ${GO_TEST}`)).toMatch(/^0: note: .*ulimit -Hn.*runs on js/s);
  });

  test('where no program may run in the temporary folder, GOTMPDIR is suggested and used', () => {
    const line = `unshare -Urm sh -c 'mount -t tmpfs -o noexec none "$TMPDIR" && ${GO_TEST}'`;
    const TMPDIR = folderWith({});
    expect(type(line, { TMPDIR })).toMatch(/^0: note: .*set GOTMPDIR.*runs on js/s);
    expect(type(line, { TMPDIR, GOTMPDIR: folderWith({}) })).toMatch(/^0: .*runs on linux/s);
  });

  test('without the kernel’s lists of children, the limit on memory holds', () => {
    const output = type(
      'labs grade greedy --config grading.config.json --out no-children --jobs 1',
      preloading('no-children.cjs'),
    );
    expect(gradedTest('no-children').status, output).toBe('failed');
    expect(readFileSync(join(cwd, 'no-children', 'grades.json'), 'utf8')).toContain('out of memory');
  });

  test('with limits that differ, grading warns first, and then gives its verdicts', () => {
    const variables = { ...preloading('no-memory.cjs'), GOTMPDIR: folderWith({}) };
    const output = type(
      'ulimit -n 1024; labs grade modest --config grading.config.json --out limited --jobs 1',
      variables,
    );
    expect(output).toMatch(/^0: .*warning: .*limits\.memoryMb.*warning: .*only 1024 files.* to grade/s);
    expect(gradedTest('limited').status).toBe('passed');
    expect(type('labs doctor --go', variables)).toMatch(/poor +go tests .*limits\.memoryMb/s);
  });

  test.each([GO_TEST, 'labs test'])('%s names the settings of Go that it ignores', (line) => {
    const variables = { GOENV: join(cwd, 'saved-settings'), GODEBUG: 'panicnil=1', TZ: 'Asia/Tokyo' };
    expect(type(line, variables).match(/ignores .*/g)).toEqual([
      'ignores GOEXPERIMENT=arenas and GODEBUG=panicnil=1 and TZ=Asia/Tokyo',
    ]);
    expect(type(line, { TZ: 'UTC' })).not.toContain('TZ');
  });

  test('links lead to the same files in the module’s copy', () => {
    symlinkSync('data.txt', join(cwd, 'app', 'inner'));
    symlinkSync('../beside.txt', join(cwd, 'app', 'outer'));
    expect(type(GO_TEST.replace('System', 'Links'))).toContain('data.txt changed beside');
    expect(readFileSync(join(cwd, 'app', 'data.txt'), 'utf8')).toBe('mine');
  });
});
