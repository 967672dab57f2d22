import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { folderWith, labs, reportedRuns } from '../../../cli/labs.ts';
import { handout2026 } from '../../../go/handout-2026.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

const lacksMachine = !hasGo() || whyNoNativeMachine() !== undefined;
const EXAMPLE = folderWith({});
cpSync(packagePath('tests', 'go', 'holds'), EXAMPLE, { recursive: true });

const type = (line: string, cwd = EXAMPLE) => labs(line.replaceAll("'", '').split(' ').slice(1), { cwd });
const firstFailure = (name: string) => type(`labs go test -holds -count 60 -failfast -run ${name}`);

describe.skipIf(lacksMachine)('labs go test -holds', () => {
  test('is suggested by a green -count, which has no holds', async () => {
    const { stdout, exitCode } = await type('labs go test -count 3 -skip Chance');
    expect(exitCode).toBe(0);
    expect(stdout).toContain('add -holds');
    expect(stdout.match(/.*failed in.*/g)).toEqual(['labs: 16 tests failed in 0 of 48 runs']);
  });

  test.each([
    ['LostUpdate', 'the gap'],
    ['LockOrder', 'the second lock'],
    ['LostWakeUp', 'too late'],
    ['TypedAtomic', 'the booking'],
    ['AfterSend', 'after the send'],
    ['AfterSelect', 'after the select'],
    ['AfterHelper', 'after the reply'],
    ['AfterClose', 'after the close'],
    ['AfterDone', 'after the Done'],
    ['OrderOfDefers', 'the last deferred call'],
  ])('marks the line of %s, and so does its replay line', async (name, comment) => {
    const { stdout } = await firstFailure(name);
    const marked = new RegExp(`^ +> +\\d+ │ .*// ${comment}$`, 'm');
    expect(stdout).toMatch(marked);
    expect((await type(/labs: replay: (.*)/.exec(stdout)[1])).stdout).toMatch(marked);
  });

  test.each([
    ['ShortTimeout', 'longer than a deadline of the test'],
    ['Stopwatch', 'longer than a deadline of the test'],
    ['HeadStart$', 'outlasts a sleep of the test'],
    ['HeadStartByTimer', 'outlasts a sleep of the test'],
    ['Chance', 'also fails if labs pauses no goroutine'],
  ])('marks no line for %s', async (name, reason) => {
    const { stdout } = await firstFailure(name);
    expect(stdout).toContain(reason);
    expect(stdout).not.toContain('│');
  });

  test('lets the clock go on beside a loop that polls', async () => {
    const { stdout } = await firstFailure('Polling');
    expect(stdout).toContain('failed in 0 of 60 runs');
    expect(stdout).not.toMatch(/real clock|add -holds/);
  });

  test('lets no pause outlast a crash by Raft’s tester of 2025', async () => {
    const { stdout } = await firstFailure('AppliedAfterCrash');
    expect(stdout).toContain('failed in 0 of 60 runs');
  });

  test.each(['-machine wasm', '-real-clock'])('is refused with %s', async (flag) => {
    const { exitCode, stderr } = await type(`labs go test -holds ${flag}`);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(flag);
  });
});

describe.skipIf(lacksMachine)('without holds', () => {
  test('a stress test with short goroutines loses an update in every run, unless the code is correct', async () => {
    const cwd = folderWith({});
    cpSync(packagePath('tests', 'go', 'stress'), cwd, { recursive: true });
    const { stdout } = await type('labs go test -count 5', cwd);
    expect(stdout.match(/(?<=^labs: ).*failed in.*/gm)).toEqual([
      'TestLostUnderLocks failed in 5 of 5 runs',
      'TestLostInAtomics failed in 5 of 5 runs',
      'TestLostWhileComputing failed in 5 of 5 runs',
      '1 other test failed in 0 of 5 runs',
    ]);
  });
});

describe.skipIf(lacksMachine)('in a handout with unknown deadlines', () => {
  test('a failure with holds is a warning that guesses its line', async () => {
    const { stdout, exitCode } = await type('labs test TestLostUpdate --seeds 20');
    expect(stdout).toMatch(
      /^warning: an update is lost\s+the test fails if a goroutine pauses.*\n +counter.go:19.*\(a guess\)$/m,
    );
    expect(exitCode).toBe(0);
  });

  test('the tester is never held', async () => {
    const runs = reportedRuns(await type('labs test TestShortTimeout --seeds 20 --reporter json'));
    expect(runs.filter(({ strategy }) => strategy === 'holds.1')).toHaveLength(20);
    expect(runs.filter(({ failure, findings }) => failure ?? findings)).toEqual([]);
  });

  test.each([
    ['', false],
    [' --strict', true],
  ])('labs ci%s has holds: %s', async (flag, hasHolds) => {
    const runs = reportedRuns(await type(`labs ci TestPolling --reporter json --reports ${folderWith({})}${flag}`));
    expect(runs.some(({ strategy }) => strategy !== undefined)).toBe(hasHolds);
  });
});

describe.skipIf(lacksMachine || !HAS_SANDBOX)('in MIT’s handout', () => {
  test('a pause in a server’s process is an error that costs nothing, and replays in the sandbox', async () => {
    const registration = 'rsm.settle(index, 0, result{err: rpc.ErrWrongLeader})\n\town';
    const top = handout2026({
      'kvraft1/rsm/rsm.go': [registration, `rsm.mu.Unlock()\n\trsm.mu.Lock() // the gap\n\t${registration}`],
    });
    const cwd = join(top, 'src', 'kvraft1');
    const { stdout, exitCode } = await type('labs test TestBasic4B --search --report json=../../report.json', cwd);
    expect(exitCode).toBe(1);
    expect(stdout).toContain('the course’s tests: 1 of 1 pass, in 4 of 4 runs');
    expect(stdout).toMatch(/^error: .*\s+the test fails if a goroutine pauses.*\n +rsm\/rsm.go:\d+.*\(a guess\)$/m);
    expect(stdout).toMatch(/│ .*the gap +→ paused before this line/);
    expect(stdout).toContain('TestBasic4B with pauses; costs no points');

    const { parts, summary } = JSON.parse(readFileSync(join(top, 'report.json'), 'utf8'));
    expect(summary.earned).toBe(summary.points);
    const failed = parts[0].tests.find(({ failure }) => failure !== null);
    expect(failed.courseStatus).toBeUndefined();
    const replay = await type(`${failed.failure.replay} --host process --reporter json`, cwd);
    expect(JSON.parse(replay.stdout).summary.verdicts).not.toHaveProperty('handout');
    const [replayed] = reportedRuns(replay);
    expect(replayed).toMatchObject({ status: failed.status, digest: failed.digest, strategy: 'holds.1' });
  });
});
