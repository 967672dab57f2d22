import { cpSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import { judgeRun, type PlayRun } from '../../../src/runner/verdict/run-rulings.ts';
import { byCoursePages } from '../../by-course-pages.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, stable } from '../../cli/labs.ts';
import {
  buggyReference,
  followerDoesNotPersist,
  inFile,
  remembersOnlyLastRequest,
  timerOnNewTerm,
  votesTwice,
} from '../../scenario/search/buggy.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';
import { outcomeOf } from '../../verdict/builders.ts';

const writesOutputInPlace = {
  file: 'mapreduce/run-reduce.ts',
  from: 'await writeAtomically(env, outputName(number), output);',
  to: 'await env.files.write(outputName(number), output);',
};

const slowBackup = {
  file: 'raft/append-entries.ts',
  from: 'success: false, ...conflictHint(log, args.prevLogIndex) };',
  to: 'success: false, xLen: Math.min(log.lastIndex, args.prevLogIndex - 1) };',
};

function test(folder, ...args) {
  return labs(['test', ...args, '--seeds', '1', '--jobs', '1', '--course', '2026', '--submission', folder]);
}

async function report(folder, ...args) {
  const { stdout, exitCode } = await test(folder, ...args, '--reporter', 'json');
  const { parts, summary } = JSON.parse(stdout);
  return { runs: parts.flatMap(({ tests }) => tests), summary, exitCode };
}

/** Judges a bug in TypeScript only by the course's pages, as code in Go is judged. */
async function byCourseRules({ file, from, to }, names) {
  const play: PlayRun = async ({ test, variation, seed }) => ({
    ...(await runReference(test, [{ file, find: from, replace: to }], variation, seed)),
    durationMs: 0,
  });
  const runs = [];
  for (const name of names) {
    const plannedRun = { test: byCoursePages(findTest(findCourse('2022'), name)), seed: 1 };
    runs.push(await judgeRun(plannedRun, await play(plannedRun), play));
  }
  return runs;
}

describe('the course’s verdict', () => {
  it('has a row of its own in the list for a test that only a stricter check fails', async () => {
    const folder = buggyReference(followerDoesNotPersist);
    const list = (...ids) => test(folder, ...ids, '--reporter=list', '--strict');
    const { stdout, exitCode } = await list('3C/unreliable-agree', '3B/slow-service');
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/ok +3C\/unreliable-agree .*\n +FAIL +stricter 3C\/unreliable-agree@1v\d+ +persist before/);
    const alone = await list('3C/unreliable-agree');
    expect(alone.stdout).toContain('stricter  3C/unreliable-agree passes the course’s checks: this is a stricter one');
    expect(stable(stdout).split('\n').slice(-2)).toEqual([
      'The course’s tests: 1 of 1. Our stricter tests: 0 of 1. Our stricter checks fail in 1 of the course’s tests.',
      '0 passed, 2 failed   0 of 2 points   N s',
    ]);
  });

  it('fails a test in which an invariant notices first what the course’s tester notices later', async () => {
    const folder = buggyReference(followerDoesNotPersist);
    const { runs } = await report(folder, '3C/persist-1', '3C/unreliable-agree', '--strict');
    expect(runs.map(({ goName, courseStatus, failure }) => [goName, courseStatus, failure.property])).toEqual([
      ['TestPersist13C', 'failed', 'persist before reply'],
      ['TestUnreliableAgree3C', 'passed', 'persist before reply'],
    ]);
  });

  it('is all that counts with --suite course', async () => {
    const { runs, summary, exitCode } = await report(buggyReference(slowBackup), '3B', '--suite', 'course');
    expect(exitCode).toBe(0);
    expect(summary).toMatchObject({ points: 12, earned: 12, verdicts: { course: { passed: 10, tests: 10 } } });
    expect(runs.flatMap(({ findings = [] }) => findings)).toMatchObject([
      { reason: 'later part', property: 'fast backup' },
    ]);
  });

  it('leaves out the ending with --suite course, and the replay line of its finding is strict', async () => {
    const folder = buggyReference({ ...votesTwice, to: 'return true;' });
    const all = await report(packagePath('reference', 'labs'), '3C/persist-3');
    const course = await report(packagePath('reference', 'labs'), '3C/persist-3', '--suite', 'course');
    expect(course.runs[0].events).toBeLessThan(all.runs[0].events);
    const { runs } = await report(folder, '3A/many-elections', '--suite', 'course');
    expect(runs[0].findings[0].replay).toMatch(/ --course 2026 --strict$/);
  });

  it('counts the seeds that pass, and predicts nothing about the course’s grader', async () => {
    const { stdout } = await labs(['test', '2A/initial-election', '--seeds', '20', '--jobs', '1']);
    expect(stdout).toContain('✓ the course’s tests: 1 of 1 pass, in 20 of 20 runs\n');
    expect(stdout).not.toMatch(/chance|grader/);
  });

  it('says when a test has passed by luck, with a seed that the course’s tester fails', async () => {
    const timer = inFile('raft/election-timer.ts');
    const silent = buggyReference(
      inFile('raft/leader.ts')('  for (const peer of server.others) void appendEntries(server, peer, []);\n', ''),
      timer('MIN_MS = 400', 'MIN_MS = 50'),
      timer('MAX_MS = 800', 'MAX_MS = 150'),
    );
    const { stdout } = await labs(['test', '2A/initial-election', '--jobs', '1', '--submission', silent]);
    expect(stdout).toMatch(/– the course’s tests: 1 of 1 pass, .*; 1 passed only by luck\n/);
    const [, replay] = /2A\/initial-election passed by luck: .* of \d+ more seeds\n +replay +labs (.*)/.exec(stdout);
    expect((await labs(replay.split(' '))).stdout).toContain('✗ the course’s tests: 0 of 1 pass');
    const strict = await labs(['test', '2A/initial-election', '--jobs', '1', '--submission', silent, '--strict']);
    expect(strict.stdout).toMatch(/passed by luck: .*\n +replay .* --submission \S+ --suite course --no-strict\n/);
  });

  it('is complete with --bail, although a stricter check has failed', async () => {
    const tests = ['3C/unreliable-agree', '3C/figure-8-commit', '3B/basic-agree'];
    const { stdout } = await test(buggyReference(followerDoesNotPersist), ...tests, '--bail', '--strict');
    expect(stdout.match(/✓ the course’s tests: 1 of 1 pass/g)).toHaveLength(2);
    expect(stdout).toContain('✗ labs found 1 bug, which the course’s tests miss\n');
    expect(stdout).toMatch(/fails +3B\/basic-agree in a stricter run.*0 passed, 2 failed, 1 skipped/s);
  });

  it('refuses a test that is not in the suite', async () => {
    const { exitCode, stderr } = await labs(['test', '2B/swarm', '--suite', 'course']);
    expect([exitCode, stderr]).toEqual([
      2,
      "error: the suite 'course' does not include 2B/swarm\nhint:  add --suite all\n",
    ]);
  });
});

describe('a finding', () => {
  it('of a later part is one note, and its replay line makes it a failure', async () => {
    const folder = buggyReference(followerDoesNotPersist);
    const { stdout, exitCode } = await test(folder, '3B/basic-agree', '3B/fail-agree', '--reporter', 'list');
    expect(exitCode).toBe(0);
    expect(stdout.match(/\bwarning: .*/g)).toEqual([
      expect.stringMatching(/^warning: server \d replied before it persisted/),
    ]);
    expect(stdout).toMatch(
      /test +3B\/basic-agree and 1 more test\n +points +none are lost.*\n +same in +3B\/fail-agree/,
    );
    const replayed = await labs(/replay +labs (.+)/.exec(stdout)[1].split(' ').concat('--reporter', 'list'));
    expect([replayed.exitCode, replayed.stdout]).toEqual([1, expect.stringMatching(/fails +3B\/basic-agree/)]);
  });

  it('is advice if the failure needs a slow clock, which it names', async () => {
    const folder = buggyReference(timerOnNewTerm);
    const { runs, summary } = await report(folder, '3B/stale-campaigner');
    expect(summary.earned).toBe(1);
    expect(runs[0].findings).toMatchObject([
      { reason: 'advice', conditions: expect.stringMatching(/^the clock of server \d has run at 40% of/) },
    ]);
    expect(runs[0].findings[0].hint).toContain('reset the election timer only');
    expect((await report(folder, '3B/stale-campaigner', '--strict')).summary.earned).toBe(0);
    const explained = await labs([
      'explain',
      '--all',
      '3B/stale-campaigner@1',
      '--strict',
      '--course',
      '2026',
      '--submission',
      folder,
    ]);
    expect(explained.stdout).toMatch(/ ms +run the clock.*^ {2}when +the clock of server \d has run at 40% of/ms);
  });

  it('is advice by the course’s rules if the failure needs a copy of a request that the clerk’s next one has overtaken', async () => {
    const tests = ['shardctrler/duplicated-requests', 'shardctrler/late-copies'];
    const runsOf = (bug) => byCourseRules(bug, tests);
    const advice = { reason: 'advice', conditions: expect.stringContaining('after the clerk’s next request') };
    const passes = { status: 'passed', findings: [advice] };
    expect(await runsOf(remembersOnlyLastRequest)).toMatchObject([passes, passes]);
    // A retry harms a service that recognizes no duplicate at all.
    const [unaware] = await runsOf({ ...remembersOnlyLastRequest, to: '-1 === (this.latest' });
    expect(outcomeOf(unaware)).toBe('failed by repeat-counts');
  });

  it('is no advice if the code fails without the foreign fault, too', async () => {
    const idle = { file: 'mapreduce/worker.ts', from: 'await runMap(env, assignment);', to: 'await pause(1e9);' };
    const runs = await byCourseRules(idle, ['1/unreliable']);
    expect(runs).toMatchObject([{ status: 'failed', repeatedWith: { omittedKinds: ['network-mode'] } }]);
    expect(runs[0].failure.conditions).toBeUndefined();
  });

  it('is advice only by the course’s rules if output is written in place', async () => {
    const [folder, names] = [buggyReference(writesOutputInPlace), ['1/crash-in-write', '1/straggler']];
    expect((await report(folder, ...names)).runs.map(({ status }) => status)).toEqual(['failed', 'failed']);
    const runs = await byCourseRules(writesOutputInPlace, names);
    expect(runs.map(({ status }) => status)).toEqual(['passed', 'passed']);
    expect(runs.map(({ findings }) => findings.map(({ property }) => property))).toEqual([
      ['atomic output'],
      ['stable output'],
    ]);
  });
});

describe('a task whose worker has ended before it could report', () => {
  const leavesAtOnce = {
    file: 'mapreduce/worker.ts',
    from: 'const CALL_ATTEMPTS = 4;',
    to: 'const CALL_ATTEMPTS = 1;',
  };
  const REPORT = "await call(env.coordinator, 'CompleteTask', completion);";
  const slots = (count) => [
    { file: 'mapreduce/worker.ts', from: REPORT, to: `if ((${REPORT.slice(0, -1)}) === undefined) return;` },
    {
      file: 'mapreduce/worker.ts',
      from: 'export async function runWorker(',
      to: `export const runWorker = (env) =>
        Promise.race(Array.from({ length: ${count} }, (_, slot) => pause(700 * slot).then(() => work(env))));
      async function work(`,
    },
  ];
  const reportsMeanwhile = [
    { file: 'mapreduce/worker.ts', from: REPORT, to: `${REPORT.slice(6, -1)}.then((reply) => reply ?? leave());` },
    {
      file: 'mapreduce/worker.ts',
      from: 'export async function runWorker(',
      to: `let leave;
      export const runWorker = (env) => new Promise((resolve) => work(env).then((leave = resolve)));
      async function work(`,
    },
  ];

  it.each([
    ['two slots', slots(2)],
    ['four slots', slots(4)],
    ['a report in the background', reportsMeanwhile],
  ])('may run again: %s', async (_, changes) => {
    const { runs } = await report(buggyReference(leavesAtOnce, ...changes), '1/lost-reply', '--strict');
    expect(runs).toMatchObject([{ status: 'passed' }]);
  });
});

describe('Lab 2', () => {
  it('gives no points to a clerk that never calls its server', async () => {
    const folder = buggyReference();
    writeFileSync(
      join(folder, 'kvsrv', 'clerk.ts'),
      `import { VersionedStore } from './versioned-store.ts';
      export function makeClerk() {
        const store = new VersionedStore();
        return { get: async (key) => store.get({ key }), put: async (key, value, version) => store.put({ key, value, version }).err };
      }`,
    );
    const { summary, runs } = await report(folder, '2');
    expect(summary).toMatchObject({ passed: 0, points: 15, earned: 0 });
    expect(runs[0].failure.message).toBe('clerk 0 returned from put without an RPC to the server');
  });

  it('ends a run soon after its history has gone wrong', async () => {
    const keepsVersion = { file: 'kvsrv/versioned-store.ts', from: 'version !== current', to: 'version > current' };
    const { runs } = await report(buggyReference(keepsVersion), '2/put-concurrent-reliable');
    expect(runs).toMatchObject([{ status: 'failed', events: 4_000 }]);
  });
});

describe('a class', () => {
  it('is graded by the suite of its assignment, and has both verdicts in its table', async () => {
    const folder = folderWith({
      'grading.config.json': JSON.stringify({
        version: 1,
        course: '2026',
        seeds: 1,
        parts: { '3C': { points: 3, tests: { '3C/unreliable-agree': 2, '3C/swarm': 1 } } },
        assignments: { lab3: { parts: ['3C'], deadline: '2026-10-30T23:59:00Z', suite: 'course' } },
      }),
    });
    cpSync(buggyReference(followerDoesNotPersist), join(folder, 'class', 'ada'), { recursive: true });
    const { stdout, stderr } = await labs(['grade', 'class', '--assignment', 'lab3', '--allow-weaker-sandbox'], {
      cwd: folder,
    });
    expect(stdout, stderr).toMatch(/ada +2 of 2 +3C 2\/2 {2}course 1\/1\n/);
    const table = readFileSync(join(folder, 'labs-grades', 'lab3', 'grades.csv'), 'utf8');
    expect(table).toMatch(
      /"course_passed","course_tests","extra_passed","extra_tests",.*\n.*"1","1","0","0","0","2","0"\n/,
    );
  });
});

describe('the page of a student', () => {
  it('has a build error once, and what it costs in one line', async () => {
    const folder = folderWith({ 'class/ada/raft.ts': 'export const makeRaft = (;' });
    await labs(['grade', 'class', '--parts', '2A', '--out', 'out', '--allow-weaker-sandbox'], { cwd: folder });
    const [name] = readdirSync(join(folder, 'out'), { recursive: true }).filter((path) => /ada.*html$/.test(path));
    const page = readFileSync(join(folder, 'out', name), 'utf8');
    expect(page.match(/raft\.ts:1/g)).toHaveLength(1);
    expect(page).toContain('<b class="cost">−13</b> <bdi>the code does not build</bdi>');
  });
});

describe('the first hour', () => {
  async function workspace() {
    const folder = join(folderWith({}), 'mine');
    await labs(['init', folder, '--course', '2026']);
    return folder;
  }

  it('says where to start in a stub, and runs its tests only if one is named', async () => {
    const cwd = await workspace();
    const { stdout, exitCode } = await labs(['test', '3B'], { cwd });
    expect(exitCode).toBe(1);
    expect(stable(stdout)).toMatchInlineSnapshot(`
      "Lab 3B (raft) is not begun: start in raft.ts, which is still the stub.

      3B  Raft: log   0 of 23 points
        – the course’s tests: 10 skipped
        – our stricter tests: 11 skipped
        – scenarios: 1 skipped

      next: labs help raft   # shows the instructions
      or:   labs test 3B/basic-agree   # runs the first test anyway
      0 passed, 0 failed, 22 skipped   0 of 23 points   N s"
    `);
    expect((await labs(['test', '3B/basic-agree'], { cwd })).stdout).toMatch(/^ {2}fails +3B\/basic-agree;/m);
  });

  it('begins its list with the lab that was changed last, and skips the stubs', async () => {
    const cwd = await workspace();
    for (const name of ['kvsrv', 'kvsrv.ts', 'mapreduce', 'mapreduce.ts', 'rsm'])
      cpSync(packagePath('reference', 'labs', name), join(cwd, name), { recursive: true });
    utimesSync(join(cwd, 'mapreduce.ts'), 0, 0);
    const { stdout } = await labs('test --test c --suite course --seeds 1 --reporter list'.split(' '), { cwd });
    expect(stdout.match(/^\d\w? {2}.*/gm)).toEqual(['2  Key/value server and lock', '1  MapReduce']);
  });

  it('has advice for a new student and for one with code, in an empty folder', async () => {
    const { stderr } = await labs(['test', '2B'], { cwd: folderWith({}) });
    expect(stderr).toMatch(/labs init.*--submission DIR/);
  });
});
