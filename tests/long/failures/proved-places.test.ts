import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { keyRows, wordsOf } from '../../../src/failures/explain/key-rows.ts';
import { RULES } from '../../../src/failures/obligations/rules.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { describeStep, showCommand } from '../../../src/failures/record/describe-step.ts';
import { raftCalls } from '../../../src/failures/record/raft-calls.ts';
import { rootCauseOf } from '../../../src/failures/root-cause/root-cause-of.ts';
import { wrongRestore } from '../../../src/labs/rsm/lemmas/restored-state.ts';
import { advise } from '../../../src/languages/go/build/advise.ts';
import { accountText, warningsOf } from '../../../src/report/losses.ts';
import { NO_UNCAUGHT_ERROR } from '../../../src/testkit/lab-test/failure.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { modelsOf } from '../../../src/testkit/raft/lemmas/safety/suspicions.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { type Bug, buggyReference } from '../../scenario/search/buggy.ts';
import { explained } from '../../scenario/search/explained.ts';
import { explanationIn } from './explain-bug.ts';

testOnlyPorts();

const bug = (file: string, from: string, to: string): Bug => ({ file: `${file}.ts`, from, to });
const lineAt = (file: string, line: number) => readFileSync(file, 'utf8').split('\n')[line - 1].trim();

function causeIn(full, folder: string = full.folder) {
  return rootCauseOf(full.failure, new SourceFiles(folder), full);
}

/** The text of the heading's line, or `none`. */
function placeIn(full, folder?: string): string {
  const { place } = causeIn(full, folder);
  return place === undefined ? 'none' : lineAt(place.file, place.line);
}

test('a follower that rejects its own term is not said to have a log that differs', async () => {
  const strict = bug('raft/append-entries', 'args.term < server', 'args.term <= server');
  const full = await explained('raft/election/initial-election', [strict]);
  const { run } = full.explanation;
  const wrong = { event: raftCalls(run).find(({ kind, replied }) => kind === 'append' && replied).replied };
  expect(describeStep(run, run.step(wrong.event)).text).toMatch(
    /^rejects AppendEntries from server \d with prevLogIndex 0$/,
  );
  const inGo = new RecordedRun({ ...run.record, hasGoNames: true });
  expect(inGo.spelled(run.messageOf(run.step(wrong.event)).value)).toEqual({ Term: 1, Success: false });
});

test('no commit is called unacknowledged if the entries travel in a struct of their own', async () => {
  const { failure, explanation } = await explained('raft/log/basic-agree', [
    bug(
      'raft/leader',
      "'AppendEntries', args)",
      "'AppendEntries', { term: args.term, leaderCommit: commitIndex, cargo: args })",
    ),
    bug('raft/append-entries', '  if (args.term < server', '  args = args.cargo;\n  if (args.term < server'),
  ]);
  expect(failure).toBeNull();
  expect(modelsOf(explanation.run).map(({ suspicions }) => suspicions)).toEqual([[]]);
});

test('what the course’s tester would fail comes first, although a stricter check ends the run earlier', async () => {
  const termFalls = bug(
    'raft',
    'return { term: ',
    "return { term: server.log.lastIndex > 0 && server.role !== 'leader' ? 0 : ",
  );
  const cwd = buggyReference(termFalls, bug('raft/append-entries', 'args.leaderCommit, args', '0, args'));
  const { stdout } = await labs(['test', '2C/persist-2', '--seeds', '1', '--report', 'json=out.json'], { cwd });
  const [{ failure, courseFailure }] = JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8')).parts[0].tests;
  expect(failure.property).toBe('term monotonicity');
  expect(courseFailure.event).toBeGreaterThan(failure.event);
  expect(courseFailure.replay).toContain('--suite course');
  expect(/error: .*/.exec(stdout)[0]).toContain(courseFailure.message);
  expect((await labs(['replay'], { cwd })).stdout).toContain(courseFailure.message);
  expect((await labs(['replay', '2'], { cwd })).stdout).toContain(failure.message);
});

test('a snapshot that takes a service back is told as such, and the service’s decoder is not blamed', () => {
  const steps = [
    { event: 1, node: 0, atMs: 1, told: 'rpc', applies: [{ index: 5, command: 0 }] },
    { event: 2, node: 0, atMs: 2, told: 'rpc', installs: [{ index: 4, term: 1, snapshot: 0 }] },
  ];
  const run = new RecordedRun({ nodes: [{ name: 'server 0' }], steps, texts: ['{}'], messages: [] });
  const text =
    'installs a snapshot up to index 4, although it has applied index 5; its replicated counter ends at 4 instead of 5';
  expect(wrongRestore(run, steps[1], { count: 4, due: 5 })).toMatchObject([{ role: 'mistake', node: 0, text }]);
});

test('a map in a command is not shown as a text', () => {
  expect(showCommand({ op: 'Join', servers: 'map' })).toBe('Join(servers …)');
  expect(showCommand({ op: 'Get', key: 'map' })).toBe('Get("map")');
});

test('the hints that a single server can get speak of neither leaders nor snapshots', () => {
  const { hint } = advise({ failure: { property: NO_UNCAUGHT_ERROR, thrown: 'assignment to entry in nil map' } });
  for (const text of [hint, RULES['kvsrv.maybe-after-retry']]) expect(text).not.toMatch(/leader|snapshot/i);
});

describe.skipIf(!hasGo())('in Go', () => {
  test('a forgotten Unlock is named at its return, also on a server with a slow clock', async () => {
    const head = 'reply *AppendEntriesReply) {\n\trf.mu.Lock()\n\tdefer';
    const early = head.replace(
      'defer',
      'if args.Term < rf.currentTerm {\nreply.Term = rf.currentTerm\nreturn\n}\ndefer',
    );
    const cwd = changedReference({ 'raft/replication.go': [head, early] });
    const { failure } = await resultIn(cwd, ['2A/later-term']);
    expect(failure.message).toMatch(/^server \d is stuck: AppendEntries returns with a lock held$/);
    const { file, line } = failure.rootCause.place;
    expect(lineAt(join(cwd, file), line)).toBe('return');
  });

  test('the story of a stuck server has the call that blocks, and none of the later elections', async () => {
    const end = 'return rf.log.lastIndex(), rf.currentTerm, true';
    const folder = changedReference({ 'raft/raft.go': [end, `make(chan int) <- 1\n${end}`] });
    const full = await explanationIn(folder, { solution: 'go', test: '2B/basic-agree', patches: [] });
    const rows = keyRows(full.explanation).map((row) => wordsOf(full.explanation, row).text);
    expect(placeIn(full, folder)).toBe('make(chan int) <- 1');
    expect(rows.at(-1)).toMatch(/^handles Start.*, and gets stuck/);
  });

  test('a failed assertion has the line that made it, with the values of its own clerk', async () => {
    const call = 'ck.servers.CallUntilAnswered("KVServer.PutAppend", &args)';
    const folder = changedReference({
      'kvraft/client.go': [call, `${call}\nmust(args.Key != "1")\n}\nfunc must(ok bool) {\nif !ok {\npanic(1)\n}`],
    });
    const full = await explanationIn(folder, { solution: 'go', test: '3A/concurrent', patches: [] });
    expect(placeIn(full, folder)).toBe('must(args.Key != "1")');
    const { run } = full.explanation;
    const outermost = full.suspects.find(({ text }) => text.includes('ck.write('));
    expect(run.step(outermost.event).node).toBe(run.step(full.failure.event).node);
  });

  test('a field that a coordinator keeps for itself is no mistake, although its replies lose it', async () => {
    const folder = changedReference({
      'mr/rpc.go': ['NReduce int', 'NReduce int\nlent *state'],
      'mr/coordinator.go': [
        ...['c.lend(&tasks[number])', 'next.lent = &tasks[number]\nc.lend(next.lent)'],
        ...['10 * time.Second', 'time.Second'],
      ],
    });
    const full = await explanationIn(folder, { solution: 'go', test: '1/job-count', patches: [] });
    expect(full.failure.unsentField).toBe('lent');
    expect(full.explanation.keyEvents.map(({ rule }) => rule)).not.toContain('export-fields');
  });

  test.each([
    ['stores without a reader', 'rf.lastSender = args.sender', false],
    ['compares', 'if args.sender > len(rf.peers) {\nreturn\n}', true],
  ])('a lost field that the receiver %s is never proved, and is one warning', async (_, use, isGuessed) => {
    const cwd = changedReference({
      'raft/raft.go': [
        'lastCall   int',
        'lastCall int\nlastSender int',
        'CommandValid: true, ',
        'CommandValid: rf.me != 0, ',
      ],
      'raft/replication.go': [
        ...['\tLeaderCommit int', 'LeaderCommit int\nsender int'],
        ...['LeaderCommit: rf.commitIndex,', 'LeaderCommit: rf.commitIndex,\nsender: rf.me + 1,'],
        ...['if !rf.log.matches(args.Prev', `${use}\nif !rf.log.matches(args.Prev`],
      ],
    });
    const tests = ['2B/basic-agree', '2B/rpc-bytes'];
    const { stdout } = await labs(['test', ...tests, '--seeds', '1', '--reporter', 'json'], { cwd });
    const runs = JSON.parse(stdout).parts[0].tests;
    const { rootCause, actual, stack } = runs[0].failure;
    expect([rootCause.place, rootCause.lines.filter(({ certainty }) => certainty === 'proved')]).toEqual([
      undefined,
      [],
    ]);
    expect(`${actual} ${stack}`).not.toContain('sender');
    expect(rootCause.mistake?.includes('unexported field sender') ?? false).toBe(isGuessed);
    expect(warningsOf(runs).map(accountText)).toEqual([
      expect.stringMatching(/field sender of .*> +\d+ │\s+sender int/s),
    ]);
  });

  test('a field that RPCs lose is one error, at its declaration', async () => {
    const cwd = changedReference({ 'raft/election.go': ['VoteGranted', 'voteGranted'] });
    const { stdout } = await labs(['test', '2A/initial-election', '2A/re-election', '--seeds', '1'], { cwd });
    expect(stdout.match(/^.*error: .*/gm)).toEqual([
      expect.stringMatching(/^raft.election\.go:23:.*lower-case field voteGranted/),
    ]);
    expect(stdout).not.toContain('possible cause');
  });
});
