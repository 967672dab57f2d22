import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { exitCodeOf } from '../../../../src/base/errors.ts';
import { openProject } from '../../../../src/cli/ui/run-ui.ts';
import type { ReportDocument } from '../../../../src/report/document.ts';
import { reportSchema } from '../../../../src/report/schema.ts';
import { RunQueries } from '../../../../src/round/live/run-queries.ts';
import { studentState } from '../../../../src/round/live/student-state.ts';
import { Tester } from '../../../../src/round/live/tester.ts';
import { VERDICTS } from '../../../../src/runner/verdict/points.ts';
import { describeRuling } from '../../../../src/runner/verdict/registry.ts';
import { partOf } from '../../../../src/testkit/lab-test/lab-test.ts';
import type { Suite } from '../../../../src/testkit/lab-test/policy.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import {
  type Bug,
  buggyReference,
  followerDoesNotPersist,
  remembersOnlyLastRequest,
  timerOnNewTerm,
  votesTwice,
} from '../../../scenario/search/buggy.ts';

const SEED = 1;
const POINTS = 3;

interface Setting {
  bug: Bug;
  id: string;
  strict?: boolean;
  suite?: Suite;
}

/** One run for each kind of outcome. The quick table of `judgeRun` has the other combinations. */
const RUNS: (Setting & { kind: string; rule: string; rulings?: string[] })[] = [
  {
    kind: 'passed advice',
    bug: timerOnNewTerm,
    id: '2B/stale-campaigner',
    rule: 'raft.leader-election',
    rulings: ['fault-outside-contract'],
  },
  {
    kind: 'failed',
    bug: followerDoesNotPersist,
    id: '2B/basic-agree',
    strict: true,
    rule: 'raft.persist-before-reply',
  },
  {
    kind: 'failed',
    bug: followerDoesNotPersist,
    id: '2C/persist-1',
    suite: 'course',
    rule: 'raft.state-machine-safety',
    rulings: ['minor-rule'],
  },
  {
    kind: 'failed',
    bug: remembersOnlyLastRequest,
    id: '4A/late-copies',
    suite: 'extra',
    strict: true,
    rule: 'shardctrler.exactly-once',
  },
];

/** A folder with the code, a class of one student, and a config that has the policy and the seed. */
function workspace({ bug, id, strict = false, suite = 'all' }: Setting) {
  const part = partOf(id);
  const config = {
    version: 1,
    course: '2022',
    submission: 'class/ada',
    suite,
    strict,
    parts: { [part]: { points: POINTS, tests: { [id]: POINTS } } },
    grade: { seeds: [SEED], parts: [part] },
  };
  const cwd = folderWith({ 'grading.config.json': JSON.stringify(config) });
  cpSync(buggyReference(bug), join(cwd, 'class', 'ada'), { recursive: true });
  return cwd;
}

const runIn = ({ parts }: ReportDocument) => known(parts[0]?.tests[0], 'run in the report');

function outcomeIn(report: ReportDocument) {
  const { status, courseStatus, points, earned, digest, failure, rulings, findings = [] } = runIn(report);
  const [cost, rule] = [points - earned, (failure ?? findings[0])?.rule];
  return { status, courseStatus, cost, digest, rule, rulings, findings: findings.map(({ reason }) => reason) };
}

async function inPage(cwd: string, id: string, seed: number) {
  const tester = new Tester(openProject([id], { config: join(cwd, 'grading.config.json'), jobs: '1', editor: 'zed' }));
  const shown = () => known(studentState(tester, [])[`test ${id}`], `state of ${id}`);
  try {
    tester.update();
    while (shown().seeds[0]?.state === 'open') await once(tester, 'change');
    const onBoard = shown().seeds[0]?.state;
    const { state } = await new RunQueries(tester).view({ test: id, seed }, new AbortController().signal);
    const cost = POINTS - Number(studentState(tester, []).score.earned);
    return { verdicts: [onBoard, state, shown().seeds[0]?.state], cost };
  } finally {
    tester.close();
  }
}

/** Replays a token with every command that takes one. */
async function expectSameForToken(cwd: string, token: string, exitCode: number) {
  expect((await labs(['explain', token], { cwd })).exitCode, 'explain').toBe(exitCode);
  expect((await labs(['shrink', token, '--runs', '2'], { cwd })).exitCode, 'shrink').toBe(exitCode);
  writeFileSync(join(cwd, 'fuzz.jsonl'), `${JSON.stringify({ version: 1, run: token, signature: '' })}\n`);
  const options = ['--events', '1', '--ways', 'plain', '--jobs', '1'];
  const fuzzed = await labs(['fuzz', token.replace(/@.*/, ''), ...options], { cwd });
  const words: Record<number, string> = { 0: 'passes now', 1: 'still fails', 4: 'has no verdict now' };
  expect(fuzzed.stdout).toContain(`known  ${token}  ${words[exitCode]}`);
  const found = [...fuzzed.stdout.matchAll(/labs shrink (\S+)/g)].map(([, each = '']) => each);
  for (const each of found) expect((await labs(['replay', each], { cwd })).exitCode, each).toBe(1);
  expect(fuzzed.exitCode, 'fuzz').toBe(exitCode === 1 || found.length > 0 ? 1 : 0);
}

test.each(RUNS)('every command gives a run of $id the same verdict, cost and exit code', async (row) => {
  const [cwd, id] = [workspace(row), row.id];
  const json = async (...args: string[]) => {
    const { stdout, exitCode } = await labs([...args, '--reporter', 'json'], { cwd });
    const report = reportSchema.parse(JSON.parse(stdout));
    return { ...outcomeIn(report), exitCode: known(exitCode ?? undefined, 'exit code'), run: runIn(report) };
  };
  const { run, exitCode, ...outcome } = await json('test', id, '--jobs', '1');
  expect([outcome.status, ...outcome.findings].join(' ')).toContain(row.kind);
  expect([outcome.rule, outcome.rulings]).toEqual([row.rule, row.rulings]);
  expect([run.seed, exitCode]).toEqual([SEED, exitCodeOf([outcome.status])]);
  const token = `${id}@${run.seed}v${run.edition}`;
  expect(await json('replay', token)).toMatchObject({ ...outcome, exitCode });
  expect(await json('ci', id, '--jobs', '1', '--host', 'vm')).toMatchObject({ ...outcome, exitCode });
  await expectSameForToken(cwd, token, exitCode);
  const grade = ['grade', 'class', '--config', 'grading.config.json', '--out', 'out'];
  await labs([...grade, '--jobs', '1', '--allow-weaker-sandbox'], { cwd });
  const [{ report }] = JSON.parse(readFileSync(join(cwd, 'out', 'grades.json'), 'utf8')).submissions;
  expect(outcomeIn(report)).toEqual(outcome);
  const { stdout } = await labs(['verify', 'out', '--student', 'ada', '--allow-weaker-sandbox'], { cwd });
  const reasons = [`rule ${row.rule}: `, ...(row.rulings ?? []).map((name) => `ruling ${describeRuling(name)}`)];
  // It explains only lost points.
  expect(stdout.match(/(?<=^ {2})(rule \S+ |ruling .*)/gm) ?? [], stdout).toEqual(outcome.cost > 0 ? reasons : []);
  const verdicts = Array(3).fill(VERDICTS[outcome.status]);
  expect(await inPage(cwd, id, run.seed)).toEqual({ verdicts, cost: outcome.cost });
});

test('a run that only its delayed messages make too slow has no verdict in any command', async () => {
  const cwd = workspace({ bug: timerOnNewTerm, id: '2A/initial-election' });
  const never = buggyReference({ ...votesTwice, to: 'return candidateId < 0;' });
  cpSync(never, join(cwd, 'class', 'ada'), { recursive: true });
  const token = '2A/initial-election@1~delays.1';
  expect((await labs(['replay', token], { cwd })).exitCode).toBe(4);
  await expectSameForToken(cwd, token, 4);
});

test('the costs in the list add up to the points that are lost', async () => {
  const staleLeaderResetsTimer = {
    file: 'raft/append-entries.ts',
    from: 'return { term: server.currentTerm, success: false };\n  recogniseLeader(server, args.term);\n  const',
    to: 'return server.electionTimer.restart(), { term: server.currentTerm, success: false };\n  recogniseLeader(server, args.term);\n  const',
  };
  const folder = buggyReference(votesTwice, staleLeaderResetsTimer);
  const options = ['--seeds', '1', '--jobs', '1', '--course', '2022', '--submission', folder];
  for (const more of [[], ['--bail']]) {
    const { stdout } = await labs(['test', '2A', '--reporter', 'list', ...options, ...more]);
    const printed = [...stdout.matchAll(/(?:costs|leave|so) ([\d.]+) points?/g)].map(([, points]) => Number(points));
    const [, earned, points] = /([\d.]+) of ([\d.]+) points/.exec(stdout.trimEnd().split('\n').at(-1) ?? '') ?? [];
    expect(printed.length).toBeGreaterThan(1);
    expect(printed.reduce((sum, each) => sum + each)).toBe(Number(points) - Number(earned));
  }
});
