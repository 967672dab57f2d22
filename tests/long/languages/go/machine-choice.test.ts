import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { findRun } from '../../../../src/round/find-run.ts';
import { labs } from '../../../cli/in-process.ts';
import { HAS_TERMINAL, smallTerminal } from '../../../cli/in-terminal.ts';
import { folderWith, reportedRuns } from '../../../cli/labs.ts';
import { gradesIn } from '../../../example-class.ts';
import { hasGo } from '../../../go/has-go.ts';
import { loadHandoutConfig } from '../../../handout-config.ts';
import { useOwnCache } from '../../../own-cache.ts';

useOwnCache();

const only = (constraint: string, name: string) =>
  `//go:build ${constraint}\n\npackage kv\nimport "testing"\nfunc ${name}(t *testing.T) {}\n`;

const FILES = {
  'grading.config.json': JSON.stringify({
    version: 1,
    handout: 'handout',
    submission: 'handout',
    studentFiles: ['kv/*.go'],
    realClock: ['TestReal'],
  }),
  'handout/go.mod': 'module school\n',
  'handout/kv/kv.go': 'package kv\n',
  'handout/kv/kv_test.go': `package kv
import ("os"; "testing")
func TestWrong(t *testing.T) { t.Fatal("wrong") }
func TestReal(t *testing.T) { t.Fatal("late") }
func TestPipe(t *testing.T) { os.Pipe() }
func TestPart(t *testing.T) { t.Run("one", func(t *testing.T) { t.Skip() }) }
`,
  'handout/kv/now_test.go': only('linux && !go1.999', 'TestNow'),
  'handout/kv/later_test.go': only('go1.999', 'TestLater'),
  'class/ann/kv/kv.go': 'package kv\n',
};
const QUIETLY = ['--jobs', '1', '--allow-weaker-sandbox'];
const AS_STAFF = ['--config', 'grading.config.json', ...QUIETLY];

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(!hasGo() || whyNoNativeMachine() !== undefined)('a handout’s own tests', () => {
  const cwd = folderWith(FILES);
  const runsOf = async (...words: string[]) => reportedRuns(await labs([...words, '--reporter', 'json'], { cwd }));

  test('are those that Go builds, and the others are named', async () => {
    const { stdout, stderr } = await labs(['list'], { cwd });
    expect(stdout).toContain('kv/TestNow');
    expect(stdout).not.toContain('TestLater');
    expect(stderr).toContain('these tests are left out: TestLater (kv/later_test.go)');
  });

  test('run on the machine that the option or the variable names, and replay on that of their token', async () => {
    const [native] = await runsOf('test', 'TestWrong');
    const [wasm] = await runsOf('test', 'TestWrong', '--machine', 'wasm');
    expect([native?.edition, wasm?.edition]).toEqual([EDITION, EDITION]);
    expect(native?.digest).not.toBe(wasm?.digest);
    expect(await runsOf('replay', `kv/TestWrong@1v${EDITION}-wasm`)).toMatchObject([{ digest: wasm?.digest }]);
    vi.stubEnv('LABS_MACHINE', 'wasm');
    expect(await runsOf('test', 'TestWrong')).toMatchObject([{ digest: wasm?.digest }]);
    expect(await runsOf('replay', `kv/TestWrong@1v${EDITION}`)).toMatchObject([{ digest: native?.digest }]);
  });

  test('have replay lines that name their edition, and one of another edition gets a note', async () => {
    const replay = (...flags: string[]) =>
      labs(['go', 'test', '-run', 'Wrong', ...flags], { cwd: join(cwd, 'handout', 'kv') });
    const [today, old] = [await replay(), await replay('-edition', '9')];
    for (const { stdout } of [today, old]) expect(stdout).toContain(`-seed 1 -machine native -edition ${EDITION}\n`);
    expect(today.stderr).not.toContain('edition');
    expect(old.stderr.match(/^note: this replay line is from edition 9 /gm)).toHaveLength(1);
  });

  test('offer the other machine where that of a token is absent', ({ onTestFinished }) => {
    const { course } = loadHandoutConfig(cwd);
    const { platform } = process;
    onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
    Object.defineProperty(process, 'platform', { value: 'darwin' });
    expect(() => findRun(course, `kv/TestWrong@7v${EDITION}`)).toThrow(
      expect.objectContaining({ code: 'no-machine', hint: expect.stringContaining(`kv/TestWrong@7v${EDITION}-wasm`) }),
    );
  });

  test('tell what WebAssembly lacks, also when they pass', async () => {
    expect(await runsOf('test', 'TestPipe', 'TestPart', '--machine', 'wasm')).toMatchObject([
      { status: 'passed', lack: 'os.Pipe' },
      { status: 'passed', skip: 'subtest' },
    ]);
    vi.stubEnv('LABS_MACHINE', 'wasm');
    const { stdout } = await labs(['go', 'test', '-run', 'Pipe'], { cwd: join(cwd, 'handout', 'kv') });
    expect(stdout).toContain('labs: TestPipe: the test used os.Pipe, which the WebAssembly machine lacks');
  });

  test('are neither cached nor explained on the real clock', async () => {
    for (const name of ['LABS_NO_CACHE', 'CI']) vi.stubEnv(name, undefined);
    expect(await runsOf('test', 'TestReal')).toMatchObject([{ failure: { message: 'late', replay: '' } }]);
    const { stdout } = await labs(['test', 'TestReal'], { cwd });
    expect(stdout).toContain('kv/TestReal: the real clock decided the run');
    expect(stdout).not.toMatch(/cached|labs explain/);
    expect((await labs(['explain'], { cwd })).stderr).toContain('so it cannot be repeated');
  });

  test.runIf(HAS_TERMINAL)('tell a terminal why they move to the real clock', async () => {
    const screen = await smallTerminal('labs test TestPart', cwd).screen();
    expect(screen.join(' ').replaceAll(/ +/g, ' ')).toContain(
      'note: a test moves to the real clock, which is slow: the test was skipped on the virtual clock',
    );
  });

  test('keep the machine of their run folder, whose reports tell skips and the real clock', async () => {
    const graded = await labs(['grade', 'class', '--out', 'run', ...AS_STAFF], { cwd });
    const files = ['grades.csv', 'report/index.html', 'report/submissions/ann.html'];
    for (const text of [graded.stderr, ...files.map((name) => readFileSync(join(cwd, 'run', name), 'utf8'))]) {
      expect(text).toContain('a subtest was skipped');
      expect(text).toContain('the real clock decided the run');
    }
    vi.stubEnv('LABS_MACHINE', 'wasm');
    const verified = await labs(['verify', 'run', '--student', 'ann', ...QUIETLY], { cwd });
    expect(verified.exitCode, verified.stdout).toBe(0);
    expect(verified.stdout.match(/labs replay \S+/g)).toEqual([`labs replay kv/TestWrong@1v${EDITION}`]);
    expect((await labs(['grade', 'class', '--out', 'run', ...AS_STAFF], { cwd })).exitCode).toBe(0);
    await labs(['regrade', 'run', '--recount', ...AS_STAFF], { cwd });
    expect(gradesIn(cwd, 'run-2').submissions).toEqual(gradesIn(cwd, 'run').submissions);
    const refused = await labs(['regrade', 'run', '--students', 'ann', '--machine', 'wasm', ...AS_STAFF], { cwd });
    expect(refused).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('keeps that machine') });
  });
});
