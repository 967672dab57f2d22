import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { labs } from '../../../cli/in-process.ts';
import { type Changes, changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { MACHINES } from '../../../go/machines.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

/** The message of `labs test 2A` for the reference after a change of one of its files. */
async function messageAfter(file: string, change: (text: string) => string): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'labs-go-'));
  cpSync(packagePath('reference', 'go'), root, { recursive: true });
  const path = join(root, 'src', file);
  writeFileSync(path, change(readFileSync(path, 'utf8')));
  const { exitCode, stderr } = await labs(['test', '2A'], { cwd: join(root, 'src') });
  expect(exitCode).toBe(2);
  return stderr
    .replace(/^note: .*\n/, '')
    .replaceAll(root, 'DIR')
    .replace(/Go 1\.\d[\w.]*/g, 'Go 1.x');
}

describe.skipIf(!hasGo())('a submission in Go that cannot be built', () => {
  test('is told why in one message, with what to do', async () => {
    expect({
      'another module name': await messageAfter('go.mod', (text) => text.replace('6.824', 'my-labs')),
      'a malformed go.mod': await messageAfter('go.mod', (text) => `${text}\nrequire what`),
      'a module that is not here': await messageAfter('raft/log.go', (text) =>
        text.replace('package raft', 'package raft\n\nimport _ "example.org/log"'),
      ),
      'a mistake': await messageAfter('raft/log.go', (text) => `${text}\nfunc f() int { return "one" }\n`),
      'a missing function': await messageAfter('raft/raft.go', (text) => text.replace('func Make(', 'func start(')),
      'another signature': await messageAfter('raft/raft.go', (text) =>
        text
          .replace(') GetState()', ') state()')
          .concat('func (rf *Raft) GetState() (term int, err error) { term, _ = rf.state(); return term, nil }\n'),
      ),
    }).toMatchInlineSnapshot(`
      {
        "a malformed go.mod": "go.mod:5:1: error: Go 1.x cannot read DIR/src/go.mod:
      DIR/src/go.mod:5: usage: require module/path v1.2.3
      hint:  correct go.mod, or install the version of Go that wrote it
      ",
        "a missing function": "error: the package 'raft' differs from MIT’s handouts of 2020 to 2026:
        expected  func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft
        found     no function Make
      hint:  if your handout is newer than labs, or from another course, run its own tests: \`labs test --course handout raft\`. If you have changed a name, a parameter or a result yourself, change it back
      ",
        "a mistake": "error: the submission does not compile

      raft/log.go:117:23: cannot use "one" (untyped string constant) as int value in return statement
      hint:  fix the first error; the others may follow from it
      ",
        "a module that is not here": "raft/log.go:3:8: error: the package example.org/log is not on this machine
      hint:  run \`go get example.org/log\` in the folder '.'; before you submit, run \`go mod vendor -e\`, which copies the package into your code
      ",
        "another module name": "raft/log.go:8:2: error: '6.824/labgob' is imported, but go.mod calls the module 'my-labs'
      hint:  write \`module 6.824\` into go.mod, or 'my-labs/labgob' into the imports
      ",
        "another signature": "raft/raft.go:174:1: error: the package 'raft' differs from MIT’s handouts of 2020 to 2026:
        expected  func (rf *Raft) GetState() (int, bool)
        found     func (rf *Raft) GetState() (term int, err error)
        at        raft/raft.go:174
      hint:  if your handout is newer than labs, or from another course, run its own tests: \`labs test --course handout raft\`. If you have changed a name, a parameter or a result yourself, change it back
      ",
      }
    `);
  });

  test('is told to download only a module that go.mod requires', async () => {
    const importing = { 'raft/further.go': 'package raft\n\nimport _ "example.org/log"\n' };
    const hintFor = async (changes: Changes) =>
      (await labs(['test', '2A'], { cwd: changedReference({ ...importing, ...changes }) })).stderr;
    const required = await hintFor({ 'go.mod': 'module 6.824\n\ngo 1.19\n\nrequire example.org/log v1.0.0\n' });
    expect(required).toContain('run `go mod download` in');
    expect(await hintFor({ 'go.mod': null })).toContain('run `go mod init 6.824` and `go get example.org/log` in');
  });

  test.each([
    ['our tests', ['test', '2A']],
    ...MACHINES.map((machine) => [machine, ['go', 'test', '-vet=off', '-machine', machine, './raft']] as const),
  ])('has the columns of go build, whatever labs has inserted for %s', async (_, command) => {
    const cwd = changedReference({
      'raft/tell.go': `package raft

func (rf *Raft) tell() {
	rf.applyCh <- ApplyMsg{true, 1, 2}
	for _, é := range "é" { rf.mu.Lock(); defer rf.mu.Unlock(); rf.me = é }
	go func() { rf.mu.Unlock(); rf.mu.Lock(rf.me) }()
	for { switch rf.me { case 1, 1: } }
}
`,
    });
    const placesIn = (text: string) => text.match(/(?<=raft.)tell\.go:\d+:\d+/g);
    const real = spawnSync('go', ['build', './raft'], { cwd, env: findToolchain().environment, encoding: 'utf8' });
    expect(placesIn(real.stderr)?.length).toBeGreaterThan(3);
    expect(placesIn((await labs(command, { cwd })).stderr)).toEqual(placesIn(real.stderr));
  });
});
