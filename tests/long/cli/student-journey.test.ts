import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { processesWith } from '../../../bench/process-tree.mjs';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import type { TestReport } from '../../../src/report/document.ts';
import { folderWith, labs, reportedRuns } from '../../cli/labs.ts';
import { COMMITS_OLD_TERMS, handout2026, VOTES_FOR_LONGER_LOG } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { useOwnCache } from '../../own-cache.ts';

useOwnCache();

const handout = folderWith({});
const temporary = folderWith({});
/** A student has stored results and a background process, which other tests turn off. */
const env = { TMPDIR: temporary, LABS_NO_CACHE: undefined, LABS_NO_BACKGROUND: undefined, CI: undefined };

function type(line: string) {
  return labs(line.split(' ').slice(1), { cwd: join(handout, 'src', 'raft1'), env });
}

/** Runs `labs test`, and returns the runs along with what the student sees. */
async function labsTest(names: string) {
  const report = join(folderWith({}), 'report.json');
  const seen = await type(`labs test ${names} --report json=${report}`);
  return { ...seen, runs: reportedRuns({ ...seen, stdout: readFileSync(report, 'utf8') }) };
}

function idsWith(status: TestReport['status'], runs: readonly TestReport[]): string[] {
  return [...new Set(runs.filter((run) => run.status === status).map(({ id }) => id))].sort();
}

afterAll(() => {
  // The background process has its socket as an argument.
  const paths = readdirSync(temporary, { recursive: true }).map((path) => join(temporary, path));
  for (const pid of paths.flatMap(processesWith)) process.kill(pid);
});

describe.skipIf(!hasGo() || whyNoNativeMachine() !== undefined)('a Go student without any settings', () => {
  let first: Awaited<ReturnType<typeof labsTest>>;

  beforeAll(async () => {
    handout2026({ ...VOTES_FOR_LONGER_LOG, ...COMMITS_OLD_TERMS }, handout);
    first = await labsTest('TestBasicAgree3B TestRejoin3B');
  });

  test('sees the course’s test fail with the tester’s message, and the line of the bug', () => {
    expect(idsWith('failed', first.runs)).toEqual(['3B/TestRejoin3B', '3B/rejoin']);
    expect(idsWith('passed', first.runs)).toContain('3B/TestBasicAgree3B');
    expect(first.stdout).toContain('applied "x" at index 2');
    expect(first.stdout).toContain('|| lastLogIndex > rf.log.lastIndex()');
    expect(first.stdout).toMatch(/^2 passed, 2 failed/m);
    expect(first.exitCode).toBe(1);
  });

  test('gets that failure explained without naming it', async () => {
    expect((await type('labs explain')).stdout).toMatch(/election\.go:\d+.*│ [^\n]* \|\| lastLogIndex > /s);
  });

  test('replays a failed run of several processes exactly', async () => {
    const { id, digest, failure } = first.runs.find(({ suite, failure }) => suite === 'handout' && failure !== null);
    const replayed = reportedRuns(await type(`${failure.replay} --reporter json`));
    expect(replayed).toMatchObject([{ id, digest, status: 'failed' }]);
  });

  test('passes the course’s tests after the fix, and learns of a bug that they miss', async () => {
    handout2026(COMMITS_OLD_TERMS, handout);
    const { runs, stdout, exitCode } = await labsTest('TestRejoin3B TestPersist13C 3C/figure-8-commit');
    expect(idsWith('passed', runs)).toEqual(expect.arrayContaining(['3B/TestRejoin3B', '3C/TestPersist13C']));
    expect(idsWith('failed', runs)).toEqual(['3C/figure-8-commit']);
    expect(stdout).toContain('rf.commitIndex = n');
    expect(exitCode).toBe(1);
  });

  test('passes a test of the service, whose servers crash, with several seeds on the virtual clock', async () => {
    handout2026({}, handout);
    const { runs, stdout, exitCode } = await labsTest('TestPersistOneClient4B --seeds 2 --suite course');
    const own = runs.filter(({ id, status }) => id === '4B/TestPersistOneClient4B' && status === 'passed');
    expect(new Set(own.map(({ digest }) => digest)).size).toBeGreaterThan(1);
    expect(own.filter(({ realClock }) => realClock !== undefined)).toEqual([]);
    expect(stdout).toMatch(/^2 passed, 0 failed/m);
    expect(exitCode).toBe(0);
  });
});
