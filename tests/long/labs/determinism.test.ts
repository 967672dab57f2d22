import { beforeAll, expect, test } from 'vitest';
import type { TraceEntry } from '../../../src/harness/trace/trace.ts';
import { TESTS } from '../../../src/labs/registry.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import { raftBundle, raftTest, runRaft } from '../../scenario/harness/raft-run.ts';
import { withoutDrain } from '../../unit/harness/small-world.ts';

const SEEDS = [1, 2];

let code: string;
beforeAll(async () => {
  code = await raftBundle();
});

for (const labTest of TESTS.filter((each) => ['raft/election', 'raft/log'].includes(partOf(each.name)))) {
  test(`${labTest.id} is the same run at the same seed, and another at another`, async () => {
    const digests: string[] = [];
    for (const seed of SEEDS) {
      const first = await runRaft(code, labTest, seed);
      expect(first).toMatchObject({ status: 'passed', failure: null });
      expect(await runRaft(code, labTest, seed)).toEqual(first);
      digests.push(first.digest);
    }
    expect(new Set(digests).size).toBe(SEEDS.length);
  });
}

test('a run on the slow path is the same', async () => {
  const labTest = raftTest('raft/log/fail-agree');
  const slow = await withoutDrain(() => runRaft(code, labTest, 1));
  expect(slow).toEqual(await runRaft(code, labTest, 1));
});

test('watching a run, and reading what its nodes print, does not change it', async () => {
  const labTest = raftTest('raft/election/many-elections');
  const chatty = await raftBundle({
    file: 'raft/candidate.ts',
    from: '  becomeCandidate(server);\n',
    to: '  becomeCandidate(server);\n  console.log("stands in term", server.currentTerm);\n',
  });
  const entries: TraceEntry[] = [];
  const lines: string[] = [];
  const watched = await runRaft(chatty, labTest, 1, {
    onTrace: (entry) => void entries.push(entry),
    onLog: ({ node, text }) => void lines.push(`${node} ${text}`),
  });
  expect(watched).toEqual(await runRaft(code, labTest, 1));
  expect(entries).toHaveLength(watched.events);
  expect(entries.map(({ event }) => event)).toEqual(entries.map((_, i) => i + 1));
  expect(lines[0]).toMatch(/^server \d stands in term 1$/);
});

test('a change of the program is a change of the digest', async () => {
  const labTest = raftTest('raft/election/initial-election');
  const slower = await raftBundle({
    file: 'raft/leader.ts',
    from: 'const HEARTBEAT_INTERVAL_MS = 100;',
    to: 'const HEARTBEAT_INTERVAL_MS = 101;',
  });
  expect((await runRaft(slower, labTest, 1)).digest).not.toBe((await runRaft(code, labTest, 1)).digest);
});
