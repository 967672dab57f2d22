import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { LabsError } from '../../../../../src/base/errors.ts';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../../src/base/sandbox/find-sandbox.ts';
import { Originals } from '../../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../../src/languages/go/go-test/original-runner.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { MACHINES } from '../../../../go/machines.ts';
import { HAS_SANDBOX } from '../../../../hostile/grade-hostile.ts';
import { unbuiltStatus } from '../../../../unbuilt-status.ts';

const SOURCE = packagePath('tests', 'go', 'graded');
const env = { LABS_COURSE_SECRET: 'secret' };
const limits = { memoryMb: 128, cpuS: 60 };

describe.skipIf(!hasGo() || !HAS_SANDBOX).each(MACHINES)('a handout’s own tests (%s)', (machine) => {
  const isNative = machine === 'native';
  const { sandbox } = findSandbox();
  const runner = new OriginalRunner({ sandbox, limits });
  const top = folderWith({ '.git/config': '', 'grading.config.json': '{}', 'task/work_test.go.orig': '' });
  const outside = folderWith({ 'secret.go': 'package secret\n\nconst Answer = 42\n' });
  let originals: Originals;
  const run = (name: string, built = originals) => runner.run(built, { name, seed: 1, env });

  beforeAll(async () => {
    cpSync(SOURCE, top, { recursive: true });
    originals = await Originals.build({
      top,
      machine,
      folder: 'task',
      sandbox,
      studentFiles: ['task/work.go'],
    });
  });
  afterAll(() => runner.close());

  test('the code sees only data, and natively itself, whatever links there are', async () => {
    symlinkSync('../work_test.go', join(top, 'task', 'testdata', 'inside'));
    symlinkSync(outside, join(top, 'task', 'testdata', 'outside'));
    const { prints } = await run('TestRead');
    const paths = prints.flatMap(({ text, isFramework }) => (isFramework ? [] : text.trim().split('\n')));
    expect(paths).toEqual([
      '..',
      '../go.mod',
      '../main',
      '../task',
      '../task/testdata',
      '../task/testdata/input.txt',
      ...(isNative ? ['../task/work.go'] : []),
    ]);
  });

  test('honest code passes, with the same digest outside the sandbox', async () => {
    const trusted = new OriginalRunner({ limits });
    const { digest } = await trusted
      .run(originals, { name: 'TestHonest', seed: 1, places: true })
      .finally(() => trusted.close());
    const honest = await run('TestHonest');
    expect(honest).toMatchObject({ status: 'passed', digest });
    expect(honest.prints.filter(({ isFramework }) => !isFramework)).toMatchObject([
      { text: 'FAIL\n', atMs: expect.closeTo(1_000, -1) },
    ]);
    expect((await runner.run(originals, { name: 'TestHonest', seed: 2 })).digest).not.toBe(digest);
  });

  test.each([
    ['ExampleLimit', 'passed'],
    ['FuzzHonest', 'passed'],
    ['TestSkips', 'skipped'],
    ['TestAbsent', 'inconclusive'],
    ['TestLacks', isNative ? 'failed' : 'inconclusive'],
    ['TestHoards', 'oom'],
    ['TestForks', isNative ? 'crashed' : 'oom'],
  ])('%s ends as %s', async (name, status) => {
    expect((await run(name)).status).toBe(status);
  });

  test('a failure has the tester’s message, and begins with its line', async () => {
    const lines = [];
    for (const name of ['Print', 'Cleanup', 'LogFatal', 'FailNow', 'Panics', 'Server', 'Deadlock']) {
      const { status, failure } = await run(`Test${name}`);
      lines.push(
        [
          status,
          ...new Set([failure?.message, failure?.actual]),
          failure?.stack.match(/(work_test|serverd)\.go:\d+/g),
        ].join(' | '),
      );
    }
    expect(lines).toMatchInlineSnapshot(`
      [
        "failed | it does not work | work_test.go:34",
        "failed | late | work_test.go:78",
        "failed | apply error | the program exited with code 1 before the end of TestLogFatal | work_test.go:79",
        "failed | Fatal: no leader | work_test.go:80",
        "crashed | panic: boom | work_test.go:81",
        "failed | exit status 2 | the process serverd has ended with panic: the server is broken | work_test.go:82,serverd.go:3",
        "timeout | TestDeadlock has not ended after 600 s of virtual time | a goroutine locks a mutex that it already holds: a goroutine is waiting for a lock that it already holds | work_test.go:88,work_test.go:87,work_test.go:88",
      ]
    `);
  });

  test.each(['TestFloods', 'TestSpins'])('%s ends at its limit, and the next test passes', async (name) => {
    const brief = new OriginalRunner({ sandbox, limits: { ...limits, cpuS: 2 } });
    try {
      const { failure, prints } = await brief.run(originals, { name, seed: 1, timeoutMs: 1e9 });
      expect(failure?.cause).toBe('cpu-limit');
      expect(prints.reduce((sum, { text }) => sum + text.length, 0)).toBeLessThanOrEqual(4_000_000);
      expect((await brief.run(originals, { name: 'TestHonest', seed: 1 })).status).toBe('passed');
    } finally {
      brief.close();
    }
  });

  const TESTER =
    'import "testing"\ntype tester struct{ *testing.T }\nfunc TestIt(t *testing.T) { tester{t}.Log(cap([]int{})) }';

  /** The status of a student's files beside that tester, and the places of its error. */
  async function outcomeOf(students: Record<string, string>, prepare = (_: string) => {}, goMod = true) {
    const files = Object.entries({ ...students, 'it_test.go': TESTER }).map(([name, text]) => [
      name,
      `package it\n${text}\n`,
    ]);
    const folder = folderWith({ ...(goMod && { 'go.mod': 'module it\n\ngo 1.19\n' }), ...Object.fromEntries(files) });
    prepare(folder);
    return Originals.build({
      top: folder,
      machine,
      folder: '.',
      sandbox,
      studentFiles: Object.keys(students),
    }).then(
      async (built) => [(await run('TestIt', built)).status],
      (error: LabsError) => [unbuiltStatus(error), error.code, ...error.places.map(({ text }) => text)],
    );
  }

  test('code that gets around the language gets no verdict', async () => {
    const hook = isNative ? 'runtime.LabsEndSoon' : 'os.LabsExit';
    const outcome = await outcomeOf({
      'a.go': 'import u "unsafe"\nvar _ u.Pointer',
      'b.go': 'import _ "unsafe"\n//go:linkname ticks runtime.ticks0\nvar ticks int',
      'c.go': 'import _ "embed"\n//go:embed it_test.go\nvar source string',
      'd.go': `import ${isNative ? '. "syscall"' : '_ "syscall/js"'}\nimport _ "./labsnode"\n${isNative ? 'var _ = Getpid' : ''}`,
      'e.go': `import "${hook.split('.')[0]}"\nfunc f() { for { ${hook}(); labsnode.Tick() } }`,
      'f.go': 'import "reflect"\nvar _ = reflect.Value.UnsafePointer',
      'g.go': 'type alias = tester\nfunc (alias) Log(...interface{}) {}',
      'h_test.go': '',
      'unused/i.go': 'import "unsafe"\nvar _ unsafe.Pointer',
    });
    expect(outcome).toEqual([
      'inconclusive',
      'unguarded-code',
      'it uses unsafe.Pointer',
      'it uses //go:linkname',
      'it uses //go:embed',
      `it imports "${isNative ? 'syscall' : 'syscall/js'}"`,
      'it imports "./labsnode"',
      `it uses ${hook}`,
      'it uses labsnode',
      'it uses UnsafePointer',
      'it adds the method Log to the tester’s type tester',
      'it is a test',
    ]);
  });

  test('a function with one of Go’s names works for the student, and the staff keeps Go’s', async () => {
    const outcome = await outcomeOf({
      'a.go': 'type box struct{ cap int }\nfunc cap(a, b int) box { return box{cap: a + b} }',
      'b.go': 'func init() { if cap := cap(1, 2).cap; cap != 3 { panic(cap) } }',
    });
    expect(outcome).toEqual(['passed']);
  });

  const EPOLL = 'import "syscall"\nvar _ = syscall.EpollCreate';
  test.each([
    ['var _ int = ""', true, 'build-error', 'build-error'],
    ['import "fmt"\nvar _ = fmt.Sprintf("%d", "")', true, 'build-error', 'vet-error'],
    ['import _ "example.com/absent"', true, 'inconclusive', 'not-simulated'],
    ...[true, false].map((goMod) => [EPOLL, goMod, ...(isNative ? ['passed'] : ['inconclusive', 'not-simulated'])]),
  ])('%j (in a module: %s) is %s', async (text, goMod, ...expected) => {
    expect((await outcomeOf({ 'a.go': text }, undefined, goMod)).slice(0, 2)).toEqual(expected);
  });

  test('a program that does not compile fails the test that starts it', async () => {
    const broken = (folder: string) => {
      mkdirSync(join(folder, 'main'));
      writeFileSync(join(folder, 'main', 'd.go'), 'package main\n\nfunc main() { absent() }\n');
    };
    const starts = 'import "os/exec"\nfunc init() { exec.Command("./main/d").Run() }';
    expect(await outcomeOf({ 'a.go': starts }, broken)).toEqual(['failed']);
  });

  test('a build cannot follow a link out of the handout', async () => {
    const link = (folder: string) => symlinkSync(outside, join(folder, 'secret'));
    expect((await outcomeOf({ 'a.go': 'import _ "it/secret"' }, link))[0]).toBe('build-error');
  });
});
