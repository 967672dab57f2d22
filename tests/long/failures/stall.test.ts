import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { type SourcePatch, writePatched } from '../../../src/runner/submission/source-patch.ts';
import { folderWith } from '../../cli/labs.ts';
import { observeWhole } from '../../play-whole.ts';

/** The failure of a test on the reference with changes, and its waits and their lines, without line numbers. */
async function stallWith(name: string, ...patches: readonly SourcePatch[]) {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  writePatched(folder, patches);
  const lab = definedTest(name);
  const submission = await findSubmission(folder, { ...loadConfig(packagePath()), entries: {} }).load([lab.entry], {});
  const bundle = readBundle(known(submission.bundleFiles[lab.entry.name], 'bundle'));
  const main = { test: lab, seed: 1, variation: { checks: 'strict' } } as const;
  const { run, observations } = await observeWhole(bundle, main, 'steps');
  const [record, failure] = [known(observations.record, 'record'), known(run.failure ?? undefined, 'failure')];
  const sources = { submission, map: submission.sourceMap(lab.entry.name) };
  const { explanation, waits, stall, code, suspects } = known(explainRun(record, failure, sources), 'explanation');
  const waiting = waits.map(({ node, text }) => `${explanation.run.name(node)} ${text}`);
  const guesses = suspects.slice(0, 3).map(({ file, text, note }) => `  ${file}: ${text}${note ? ` → ${note}` : ''}`);
  const lines = waits.length === 0 ? [] : [...waiting, ...guesses];
  return {
    failure,
    quoted: suspects.slice(0, 10).map(({ text }) => text),
    text: lines.join('\n'),
    seen: stall
      .flatMap((wait) => wait.lines)
      .map(({ role, note, ...line }) => `${role} ${code?.textOf(line)}${note ? ` → ${note}` : ''}`),
  };
}

function stallOf(id: string) {
  const { scenario, patches } = labBug(id);
  return stallWith(scenario, ...patches);
}

const inFile = (file: string) => (find: string, replace: string) => ({ file, find, replace });
const AGREEMENT = 'raft/log/basic-agree';

test('an entry that is never committed leads to the condition that says no', async () => {
  const { text } = await stallWith(AGREEMENT, inFile('raft/leader.ts')('holders.length + 1', 'holders.length - 1'));
  expect(text).toMatchInlineSnapshot(`
    "server 2 has applied nothing, although it is leader and has index 1 in its log
      raft/leader.ts: if (n === server.commitIndex || !mayCommitByCounting(server, n)) return; → yes
      raft/leader.ts: server.nextIndex[peer] = Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1);
      raft/leader.ts: server.matchIndex[peer] = Math.max(server.matchIndex[peer]!, index);"
  `);
});

test('a server that never starts an election shows the statement that keeps resetting its timer', async () => {
  const { text, quoted } = await stallWith('raft/log/stale-campaigner', ...labBug('R11').patches);
  expect(quoted).toContain('server.electionTimer.restart();');
  expect(text).toMatchInlineSnapshot(`
    "server 0 denies server 1 its vote, and never starts an election while such RPCs keep arriving
    server 1 has won none of its elections since 2,598 ms, one every 611 ms: RequestVote to server 0 got {term: 35, voteGranted: false} (the last of 32 replies); RequestVote to server 2 failed: unreachable (210 times)
    server 0 rejects RequestVote {term: 35, candidateId: 1, lastLogIndex: 1, lastLogTerm: 1}
      raft/election-timer.ts: return ELECTION_TIMEOUT_MIN_MS + Math.random() * (ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS);
      raft/election-timer.ts: const ELECTION_TIMEOUT_MIN_MS = 400;
      raft/election-timer.ts: const ELECTION_TIMEOUT_MAX_MS = 800;"
  `);
});

test('a follower that stays behind shows the leader’s variables for it', async () => {
  expect((await stallOf('R53')).text).toMatchInlineSnapshot(`
    "server 2 last sent server 0 AppendEntries {term: 1, leaderId: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 2}
    server 0 has applied nothing after index 1, although index 2 is committed
      raft/leader.ts: for (const peer of server.others) void appendEntries(server, peer, []);
      raft/leader.ts: entries,
      raft/leader.ts: server.heartbeatTimer = setTimeout(() => sendHeartbeats(server), HEARTBEAT_INTERVAL_MS);"
  `);
});

test('a clerk that asks a server which is down shows its repeated RPCs, and a healthy Raft is not mentioned', async () => {
  expect((await stallOf('K21')).text).toMatchInlineSnapshot(`
    "clerk 0 has been in append("k", "x 0 y") since 440 ms; in the last 3 s: PutAppend to server 2 failed: down (35 times)
      rsm/server-group.ts: const reply = await callWithPatience<R>(this.servers[server]!, method, args);
      kvraft/clerk.ts: append: (key, value) => write('append', key, value),
      rsm/server-group.ts: this.servers = servers;"
  `);
});

test('a request that is never answered shows the line at which it waits', async () => {
  expect((await stallOf('K07')).text).toMatchInlineSnapshot(`
    "clerk 0 has been in append("k", "x 0 y") since 440 ms: PutAppend to server 2 arrived, but got no reply
    server 2 has not replied to PutAppend {clientId: "9wctolut", seq: 2, op: "append", key: "k", value: "x 0 y"} since 441 ms, although it steps down at 2,468 ms
      rsm/replicated-state-machine.ts: this.waiters.set(index, { command, term, resolve });
      rsm/replicated-state-machine.ts: if (this.waiters.size >= 0) return;
      rsm/replicated-state-machine.ts: return new Promise((resolve) => {"
  `);
});

test('silence is measured for each follower, and shows the line that leaves one out', async () => {
  const { text, seen } = await stallOf('R61');
  expect(text).toMatch(/^server 0 leads, but sends server 2 nothing for \d+ ms .* has no reply\n.* other followers/);
  expect(seen).toContainEqual(expect.stringMatching(/^from for .* if \(!server.pacing\[peer\]!.isWaiting\)/));
});

test('a service that is too slow shows the sleep of a typical operation', async () => {
  expect((await stallOf('K22')).seen).toMatchInlineSnapshot(`
    [
      "waits const r = (await replica.submit(command)) ?? { err: 'ErrWrongLeader' }; await new Promise((f) => setTimeout(f, 40)); return r as never;",
      "from PutAppend: (write: Write) => (machine.hasApplied(write) ? { err: 'OK' } : execute(write)),",
    ]
  `);
});

test('a leader whose service the test has stopped is not said to apply nothing', async () => {
  const { failure, text } = await stallOf('R62');
  expect(failure.message).toMatch(/^server \d does not catch up/);
  expect(text).toMatchInlineSnapshot(`
    "server 1 has not brought server 0 up to date since 1,735 ms: AppendEntries to server 0 got {term: 1, success: false, xLen: 3} (13,684 times)
    server 0 rejects AppendEntries {term: 1, leaderId: 1, prevLogIndex: 3, prevLogTerm: 1, entries: [… 7], leaderCommit: 10}
      raft/append-entries.ts: if (args.prevLogIndex < log.lastIncludedIndex) return { term: server.currentTerm, success: false, xLen: args.prevLogIndex }; → yes
      raft/append-entries.ts: if (args.term < server.currentTerm) return { term: server.currentTerm, success: false }; → no
      raft/append-entries.ts: const { log } = server;"
  `);
});

test('an index from start() that is not the applied one is reported with the statement that returns it', async () => {
  const { failure, text } = await stallWith(
    AGREEMENT,
    inFile('raft.ts')('index: server.log.lastIndex,', 'index: server.log.lastIndex + 1,'),
  );
  expect(failure.expected).toContain('is applied at index 2');
  expect(failure.actual).toContain('applied it at index 1');
  expect(text).toMatchInlineSnapshot(`
    "server 2 returns the index that the test waits for from start()
      raft.ts: return { index: server.log.lastIndex + 1, term, isLeader };
      raft.ts: if (!isLeader || server.killed) return { index: -1, term, isLeader: false }; → no
      raft.ts: return { term: server.currentTerm, isLeader: server.role === 'leader' };"
  `);
});

test('a violated safety property has no waits, and a group of even size is among its usual causes', async () => {
  const half = inFile('raft/leader.ts')('holders.length + 1', 'holders.length + (server.peers.length % 2 ? 1 : 2)');
  const { failure, text } = await stallWith('raft/log/swarm', half);
  expect(failure.usualCauses).toMatch(/^half of a group of even size is taken for a majority/);
  expect(text).toBe('');
});

test('too many RPCs for the first election have short election timeouts among their usual causes', async () => {
  const timer = inFile('raft/election-timer.ts');
  const { failure } = await stallWith(
    'raft/log/count',
    timer('MIN_MS = 400', 'MIN_MS = 4'),
    timer('MAX_MS = 800', 'MAX_MS = 8'),
  );
  expect(failure.usualCauses).toMatch(/election timeouts are so short/);
});
