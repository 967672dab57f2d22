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
import { waitsOf } from './waits-of.ts';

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
  const full = known(explainRun(record, failure, sources), 'explanation');
  return { failure, quoted: full.suspects.slice(0, 10).map(({ text }) => text), text: waitsOf(full) };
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
