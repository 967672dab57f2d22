import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { OriginalRunner } from '../../../src/execution/go-test/original-runner.ts';
import { runInPackage } from '../../../src/execution/go-test/package-runs.ts';
import { findSandbox } from '../../../src/sandbox/find-sandbox.ts';
import { whyNoNativeMachine } from '../../../src/submission/go/go-test/machines.ts';
import { Originals } from '../../../src/submission/go/go-test/originals.ts';
import { labs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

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
    ['counts no test that the submission has made up', { Pretend: expect.stringContaining('code 1'), Wrong: 'wrong' }],
  ])('%s', async (_, expected) => {
    const names = Object.keys(expected).map((name) => `Test${name}`);
    const runs = await sandboxed.runTogether(built, names, {
      seed: 1,
      ...('Hang' in expected && { timeoutMs: 10_000 }),
    });
    const ends = [...runs].map(([name, { status, failure }]) => [name.slice(4), failure?.message ?? status]);
    expect(Object.fromEntries(ends)).toEqual(expected);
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
    const run = (name: string) => runInPackage(trusted, built, { name, seed: 1, together });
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
