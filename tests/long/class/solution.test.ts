import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { RunFolder } from '../../../src/class/run/run-folder.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { type Desk, HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';
import { writeFiles } from '../../hand-ins.ts';
import { courseWith, DEADLOCK, TOOL } from './staff-cases.ts';

const GRADE = 'grade class --out run --solution solution';

const unitsIn = (desk: Desk) => RunFolder.open(join(desk.folder, 'run')).readJournal().results.units;
const filesWith = (text: string, desk: Desk, folder: string) =>
  spawnSync('grep', ['-rlF', text, folder], { cwd: desk.folder, encoding: 'utf8' }).stdout;

/** Expects that the solution stops grading, puts the hint's line into the config, and grades again. */
async function followHint(desk: Desk, cause: string): Promise<void> {
  const { exitCode, stderr } = await desk.labs(GRADE);
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining(cause)]);
  expect(existsSync(join(desk.folder, 'run', 'journal.jsonl'))).toBe(false);
  const line = JSON.parse(`{${/^hint:.*?: ("\w+": .*)$/m.exec(stderr)?.[1]}}`);
  writeFiles(desk.folder, {
    'grading.config.json': JSON.stringify({ ...JSON.parse(desk.read('grading.config.json')), ...line }),
  });
  expect(await desk.labs(GRADE)).toMatchObject({ exitCode: 0 });
}

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('the staff’s solution', () => {
  test('finds a test that needs an ungraded one, and the real clock then runs both once', async () => {
    const desk = courseWith({
      tests: `import "testing"
func TestStart(t *testing.T) { IsUp = true }
func TestVisit(t *testing.T) { if !IsUp { t.Fatal("no server") } }`,
      right: 'var IsUp bool',
      students: { ann: 'var IsUp = false' },
      config: { seeds: 3, parts: { two: { points: 1, tests: { TestVisit: 1 } } }, grade: { parts: ['two'] } },
    });
    const unchecked = await desk.labs('grade class --out unchecked');
    expect([desk.scores('unchecked'), unchecked.stderr]).toEqual([
      { ann: 'incomplete' },
      expect.stringContaining('note: --solution'),
    ]);
    expect((await desk.labs('grade class --out unchecked')).stderr).not.toContain('note: --solution');
    expect((await desk.labs('ci two --submission class/ann')).exitCode).toBe(4);
    await followHint(desk, 'although it passes as plain Go: no server');
    expect([desk.scores(), unitsIn(desk).length]).toEqual([{ ann: 1 }, 1]);
    expect((await desk.labs('ci two --submission class/ann --find-code')).exitCode).toBe(0);
    expect((await desk.labs(GRADE)).stderr).not.toContain('trying your solution');
  });

  test('finds a failure that the class’s seed does not have', async () => {
    const desk = courseWith({
      tests:
        'import ("math/rand"; "testing")\nfunc TestLuck(t *testing.T) { if rand.Intn(3) == 0 { t.Fatal("bad luck") } }',
      right: '',
      students: { ann: '' },
    });
    expect((await desk.labs(GRADE)).stderr).toMatch(/TestLuck, with \d of 10 seeds.*bad luck/);
  });

  test('finds a test whose program is missing, which needs no verdict without points', async () => {
    const desk = courseWith(TOOL);
    await followHint(desk, 'the program no-such-formatter');
    expect(desk.scores()).toEqual({ ann: 1 });
    expect(new Set(unitsIn(desk).flatMap(({ run, seed }) => (run.realClock ? seed : [])))).toEqual(new Set([1]));
  });

  test('sets the referee’s budget, and code that hangs is checked last', async () => {
    const desk = courseWith(DEADLOCK);
    const { stderr } = await desk.labs(GRADE);
    expect(desk.scores()).toEqual({ stuck: 1, wrong: 2 });
    expect(stderr).toMatch(/1 of 3 checks with plain Go after .*; waiting for stuck\n/);
    expect(unitsIn(desk).flatMap(({ isPlain, run }) => (isPlain ? run.failure?.message : []))).toEqual([
      'wrong sum',
      expect.stringMatching(/^TestAdd has not ended after [2-5]\d s$/),
      'TestSubtract has not ended after 5 s',
    ]);
    expect(desk.read('run/report/submissions/wrong.html')).toMatch(/2 of 2 further seeds.*plain Go.*fails too/);
    expect(desk.read('run/report/submissions/stuck.html')).toMatch(/class="loss".*box\.go:3.*mu\.Lock/s);
    expect(filesWith('For the staff only', desk, 'run')).toBe('');
  });

  test('leaves a slow test without a verdict if another test’s hang has cut it short', async () => {
    const desk = courseWith({
      tests: `import "testing"
func await() { <-Add() }
func TestAdd(t *testing.T) { await() }
func TestAddAgain(t *testing.T) { await() }
func TestStart(t *testing.T) { Start() }
func TestVisit(t *testing.T) { Visit() }`,
      right:
        'func Add() chan int { done := make(chan int); close(done); return done }\nfunc Start() {}\nfunc Visit() {}',
      students: {
        ann: `import "time"
var ready = make(chan bool)
func Add() chan int { return nil }
func Start() { close(ready) }
func Visit() { <-ready; time.Sleep(15 * time.Second) }`,
      },
    });
    expect((await desk.labs(GRADE)).stdout).toContain('ann: no verdict in box/TestVisit;');
  });

  test('turns the advice for everybody into adjustments, which end the reviews', async () => {
    const desk = courseWith({
      tests: `import "testing"
func TestStart(t *testing.T) { Start() }
func TestAnswer(t *testing.T) { if Answer() != 42 { t.Fatal("wrong") } }`,
      right: 'func Start() {}\nfunc Answer() int { return 42 }',
      students: {
        ann: 'var n int\nfunc Start() { n = 42 }\nfunc Answer() int { return n }',
        bob: 'import "os"\nfunc Start() {}\nfunc Answer() int { os.ReadFile("/proc/meminfo"); return 0 }',
      },
    });
    const { stdout, stderr } = await desk.labs(GRADE);
    expect(stderr).not.toContain('"realClock"');
    expect(stdout).toMatch(/bob: no verdict in box\/TestAnswer.*meminfo.*\n.*0 upholds the failure/);
    writeFiles(desk.folder, { 'a.csv': 'id,test,points,reason\nann,TestAnswer,1,allowed\nbob,TestAnswer,0,wrong\n' });
    const settled = await desk.labs('grade --out run --adjustments a.csv');
    expect([settled.exitCode, desk.scores()]).toEqual([0, { ann: 2, bob: 1 }]);
    expect(settled.stdout + settled.stderr).not.toContain('no verdict');
  });

  test('finds a misspelt subtest, and the others have their own points', async () => {
    const desk = courseWith({
      tests: `import "testing"
func TestSum(t *testing.T) {
	t.Run("is small", func(t *testing.T) { if Sum > 9 { t.Fatal("large") } })
	t.Run("1+1", func(t *testing.T) { if Sum != 2 { t.Fatal("wrong") } })
}`,
      right: 'const Sum = 2',
      students: { ann: 'const Sum = 3' },
      config: {
        parts: { box: { points: 7, tests: { 'TestSum/is_small': 2, 'box/TestSum/1+1': 4, 'TestSum/typo': 1 } } },
      },
    });
    await followHint(desk, 'Go finds no test TestSum/typo');
    expect(desk.scores()).toEqual({ ann: 2 });
    expect((await desk.labs('replay box/TestSum.1+1@1v9 --submission class/ann')).exitCode).toBe(1);
  });

  test('is tried for an export, and stays out of it even if the handout has it', async () => {
    expect((await courseWith(TOOL).labs('export classroom50 --solution solution')).stderr).toContain(
      'does not pass 1 test',
    );
    const desk = courseWith({ ...DEADLOCK, config: { solution: 'handout' } });
    expect(await desk.labs('export classroom50 --out exported')).toMatchObject({ exitCode: 0 });
    expect(filesWith(DEADLOCK.right, desk, 'exported')).toBe('');
    expect(desk.read('exported/labs.env')).toMatch(/^REFEREE_S=\d+$/m);
    const { stdout } = await desk.labs('ci --config exported/grading.config.json --submission class/wrong --find-code');
    expect(stdout).toContain('2 of 3 points');
  });

  test.each([
    ['another solution', DEADLOCK.right, false],
    ['starter code', DEADLOCK.students.wrong, true],
  ])('tells whether the handout has %s, and so whether an export may have it', async (_, code, isExported) => {
    const desk = courseWith(DEADLOCK);
    writeFiles(desk.folder, { 'handout/box/box.go': `package box\n${code}\n` });
    const { stderr } = await desk.labs('export classroom50 --solution solution --out exported');
    expect(stderr).toContain(`the students’ files in it are exported ${isExported ? 'with' : 'without'} their code`);
    expect(filesWith(code, desk, 'exported').includes('box.go')).toBe(isExported);
  });
});
