import { expect, test } from 'vitest';
import { definedTest } from '../../../src/labs/registry.ts';
import { runReference } from '../services/run-scenario.ts';

const NO_SNAPSHOTS = [{ file: 'raft.ts', find: 'if (index <= log.lastIncludedIndex ||', replace: 'if (index >= 0 ||' }];
const WAIVED = { waived: ['raft.log-compaction'] };

test.each([
  ['vote-after-snapshot', {}, 'log compaction'],
  ['snapshot-basic', WAIVED, 'log compaction'],
  ['snapshot-install', WAIVED, 'snapshot transfer'],
])('a Raft without snapshots fails %s with %j', async (name, variation, property) => {
  const run = await runReference(definedTest(`raft/snapshots/${name}`), NO_SNAPSHOTS, variation);
  expect(run).toMatchObject({ status: 'failed', failure: { property } });
});

test('a failure in a final phase says what happened there', async () => {
  const { failure } = await runReference(definedTest('raft/snapshots/snapshot-init'), NO_SNAPSHOTS);
  expect(failure?.actual).toMatch(
    /\nafter the test’s main phase, starting at [\d.]+ s: no server has saved a snapshot so far/,
  );
});

test('the course’s own checks ask for no snapshot in snapshot-init', async () => {
  const run = await runReference(definedTest('raft/snapshots/snapshot-init'), NO_SNAPSHOTS, { checks: 'course' });
  expect(run.status).toBe('passed');
});

test('a Raft that trims its log, and does not save the snapshot, passes a test that never needs it', async () => {
  const forgets = {
    file: 'raft/server.ts',
    find: 'this.persister.save(this.encodeState(), snapshot);',
    replace: 'this.persist();',
  };
  expect((await runReference(definedTest('raft/snapshots/snapshot-basic'), [forgets])).status).toBe('passed');
});

test('a waiver of log compaction forgives a large state', async () => {
  const padded = {
    file: 'raft/server.ts',
    find: 'log: entries });',
    replace: "log: entries }) + ' '.repeat(2_000);",
  };
  const basic = definedTest('raft/snapshots/snapshot-basic');
  expect((await runReference(basic, [padded])).failure?.property).toBe('log compaction');
  expect(await runReference(basic, [padded], WAIVED)).toMatchObject({
    status: 'passed',
    findings: [{ reason: 'waived' }],
  });
});

test.each(['two-candidates', 'late-requests', 'one-voter'])(
  'a Raft in which only one server ever stands for election fails %s',
  async (name) => {
    const onlyFirst = {
      file: 'raft.ts',
      find: 'new Server(env, startElection)',
      replace: 'new Server(env, env.me === 0 ? startElection : () => {})',
    };
    const run = await runReference(definedTest(`raft/election/${name}`), [onlyFirst]);
    expect(run).toMatchObject({ status: 'failed', failure: { property: 'leader election' } });
  },
);

/** Every reply is empty, and the answer travels as a request in the other direction. */
const ANSWERS_ARE_REQUESTS = [
  { file: 'raft.ts', find: 'export function makeRaft(', replace: 'function makeUsualRaft(' },
  {
    file: 'raft.ts',
    find: 'function getState(',
    replace: `export function makeRaft(env) {
      const waiting = new Map();
      const call = (peer) => (method, args) => new Promise((resolve) => {
        const id = Math.random();
        waiting.set(id, resolve);
        setTimeout(resolve, 1_000);
        void peer.call('Ask', { id, from: env.me, method, args });
      });
      const raft = makeUsualRaft({ ...env, peers: env.peers.map((peer) => ({ call: call(peer) })) });
      const Ask = ({ id, from, method, args }) => {
        void env.peers[from].call('Answer', { id, reply: raft.rpc[method](args) });
        return {};
      };
      const Answer = ({ id, reply }) => {
        waiting.get(id)?.(reply);
        return {};
      };
      return { ...raft, rpc: { Ask, Answer } };
    }
    function getState(`,
  },
];

test('a Raft that answers with RPCs of its own passes later-term', async () => {
  expect((await runReference(definedTest('raft/election/later-term'), ANSWERS_ARE_REQUESTS)).status).toBe('passed');
});
