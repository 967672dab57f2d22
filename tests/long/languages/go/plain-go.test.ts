import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../src/languages/go/go-test/original-runner.ts';
import { runInPackage } from '../../../../src/languages/go/go-test/package-runs.ts';
import { labs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

const top = packagePath('tests', 'go', 'native');
const cwd = join(top, 'plain');
const limits = { memoryMb: 512, cpuS: 120 };

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('plain Go', () => {
  const trusted = new OriginalRunner({ limits });
  const sandboxed = new OriginalRunner({ limits, sandbox: findSandbox().sandbox });
  let built: Originals;

  beforeAll(async () => {
    built = await Originals.build({ top, folder: 'plain', machine: 'native' });
  });
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(() => {
    trusted.close();
    sandboxed.close();
  });

  test.each([
    ['has no ticks in loops, and the backlog of Linux', { NoAllocation: 'passed', Backlog: 'passed' }],
    ['runs tests in one process, in Go’s order', { NeedsSetUp: 'passed', Wrong: 'wrong', SetUp: 'passed' }],
    ['goes on after a panic', { SetUp: 'passed', Panic: 'panic: broken', Skip: 'skipped' }],
    ['blames no waiting test for a panic', { Parallel: 'passed', Panic: 'panic: broken' }],
    ['goes on after a hang', { SetUp: 'passed', Hang: 'TestHang has not ended after 10 s', Skip: 'skipped' }],
    [
      'lets TestMain fail the tests',
      { SetUp: expect.stringContaining('code 1'), Leak: expect.stringContaining('code 1') },
    ],
    ['keeps the verdict of TestMain after a failure', { Wrong: 'wrong', Leak: expect.stringContaining('code 1') }],
    ['and after a panic', { Leak: expect.stringContaining('code 1'), 'Table/panic': 'panic: broken' }],
    [
      'judges subtests one by one, after their siblings',
      { 'Table/wrong': 'wrong', 'Table/a+b': 'passed', 'Table/last': 'passed' },
    ],
    ['lets a function fail its subtests', { 'Table/dirty': 'dirty', 'Table/last': 'dirty' }],
    ['passes no subtest that does not exist', { 'Table/lost': 'Go finds no test TestTable/lost in the package' }],
    ['counts no test that the submission has made up', { Pretend: expect.stringContaining('code 1'), Wrong: 'wrong' }],
  ])('%s', async (_, expected) => {
    const names = Object.keys(expected).map((name) => `Test${name}`);
    const runs = await sandboxed.runTogether(
      built,
      { names },
      {
        seed: 1,
        ...('Hang' in expected && { timeoutMs: 10_000 }),
      },
    );
    const ends = [...runs].map(([name, { status, failure }]) => [name.slice(4), failure?.message ?? status]);
    expect(Object.fromEntries(ends)).toEqual(expected);
  });

  test('runs the ungraded tests before a graded one, and none after it', async () => {
    const ungraded = ['TestLeak', 'TestWrong', 'TestSetUp'];
    const runs = await sandboxed.runTogether(built, { names: ['TestNeedsSetUp'], ungraded }, { seed: 1 });
    expect([...runs]).toMatchObject([['TestNeedsSetUp', { status: 'passed' }]]);
  });

  test('has one budget for all tests that hang, after which a quick test still passes', async () => {
    const names = ['TestHang', 'TestHangAgain', 'TestNoAllocation'];
    const runs = await sandboxed.runTogether(built, { names, budgetMs: 7_000 }, { seed: 1 });
    expect(names.map((name) => runs.get(name)?.failure?.message)).toEqual([
      'TestHang has not ended after 7 s',
      'TestHangAgain has not ended after 5 s',
      undefined,
    ]);
  });

  test('keeps the passes so far when its job’s time is up', async () => {
    const names = ['TestSetUp', 'TestHang', 'TestHangAgain'];
    const runs = await sandboxed.runTogether(built, { names, endsAtMs: Date.now() + 8_000 }, { seed: 1 });
    expect(names.map((name) => runs.get(name)?.status)).toEqual(['passed', 'timeout', 'timeout']);
  });

  test('goes on after an ungraded test that hangs', async () => {
    const companions = { names: ['TestNoAllocation'], ungraded: ['TestHang', 'TestHangAgain'], budgetMs: 11_000 };
    expect([...(await sandboxed.runTogether(built, companions, { seed: 1 })).values()]).toMatchObject([
      { status: 'passed' },
    ]);
  });

  test.each(['native', 'wasm'] as const)('agrees with the %s machine about subtests', async (machine) => {
    const simulated = await Originals.build({ top, folder: 'plain', machine });
    const statuses = [];
    for (const name of ['last', 'wrong', 'dirty', 'lost'])
      statuses.push((await trusted.run(simulated, { name: `TestTable/${name}`, seed: 1 })).status);
    expect(statuses).toEqual(['passed', 'failed', 'failed', 'inconclusive']);
  });

  test('has the user’s folder and environment only outside the sandbox', async () => {
    vi.stubEnv('LABS_TEST_COLOUR', 'green');
    const outputOf = async (runner: OriginalRunner) =>
      (await runner.run(built, { name: 'TestPlaces', seed: 1, hasRealClock: true })).prints.map(({ text }) => text);
    expect(await outputOf(trusted)).toContain(`${cwd} ${cwd} green hello <nil>\n`);
    expect(await outputOf(sandboxed)).toContain('/src/plain /src/plain  hello <nil>\n');
  });

  test('runs a package once for all its tests, and again for a test that is repeated', async ({ onTestFinished }) => {
    const packageRuns = vi.spyOn(trusted, 'runTogether');
    onTestFinished(() => packageRuns.mockRestore());
    const together = ['TestSetUp', 'TestWrong'];
    const run = (name: string) => runInPackage(trusted, built, { name, seed: 1, together: { names: together } });
    expect(await Promise.all(together.map(run))).toMatchObject([{ status: 'passed' }, { status: 'failed' }]);
    expect(packageRuns).toHaveBeenCalledTimes(1);
    expect((await run('TestWrong')).failure?.stack).toContain('(/src/plain/work_test.go:');
    expect(packageRuns).toHaveBeenCalledTimes(2);
  });

  test.each([
    ['go test -run SetUp -seed 3', '-real-clock'],
    ['test TestSetUp TestNeedsSetUp --course handout --submission ..', '--real-clock'],
  ])('is what `labs %s` runs with %s', async (command, option) => {
    expect((await labs(command.split(' '), { cwd })).exitCode).toBe(1);
    const { exitCode, stdout, stderr } = await labs([...command.split(' '), option], { cwd });
    expect(exitCode, stdout + stderr).toBe(0);
  });

  test('does not go with WebAssembly', async () => {
    expect(await labs(['test', '--real-clock', '--machine', 'wasm'], { cwd })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('--real-clock needs the native machine'),
    });
  });
});
