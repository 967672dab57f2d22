import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { runReference } from './run-scenario.ts';

const NEVER_TRIMS = labBug('K27').patches;

test.each([
  'kvraft/snapshots/swarm',
  'kvraft/snapshots/restart-after-trim',
  'kvraft/snapshots/snapshot-size',
  'kvraft1/snapshots/snapshot',
  'kvraft1/snapshots/rsm-swarm',
])('%s fails without a snapshot, even if long logs are waived', async (name) => {
  const { failure } = await runReference(definedTest(name), NEVER_TRIMS, { waived: ['replicated.log-is-trimmed'] });
  expect(failure?.rule).toBe('replicated.snapshots-are-taken');
});

test.each(['kvraft/snapshots/swarm', 'kvraft1/snapshots/rsm-swarm'])(
  '%s fills the log of a service that has had no reason for a snapshot yet',
  async (name) => {
    const late = { file: 'rsm/replicated-state-machine.ts', find: '>= this.maxRaftState', replace: '>= 4_000' };
    expect((await runReference({ ...definedTest(name), shortRuns: [] }, [late])).failure).toBeNull();
  },
);

test('a service without Raft fails a test without faults, even if its clerk writes to every server', async () => {
  // It is so slow that the heartbeats of its idle Raft seem to serve the reads.
  const everywhere = [
    {
      file: 'kvraft/server.ts',
      find: '(await replica.submit(command))',
      replace: '(await new Promise((done) => setTimeout(done, 200)), machine.apply(command))',
    },
    {
      file: 'kvraft/clerk.ts',
      find: "servers.callUntilAnswered('PutAppend', { ...id, op, key, value })",
      replace: "Promise.all(env.servers.map((server) => server.call('PutAppend', { ...id, op, key, value })))",
    },
  ];
  const { failure } = await runReference(definedTest('kvraft/service/same-texts'), everywhere);
  expect(failure?.rule).toBe('replicated.no-progress-in-minority');
});

test.each(['kvraft/service/same-texts', 'kvraft/snapshots/snapshot-rpc'])(
  '%s passes a service whose Raft is outside the lab’s module',
  async (name) => {
    const unseen = [
      {
        file: 'raft.ts',
        find: 'export function makeRaft',
        replace: 'export const ownRaft = makeRaft;\nexport function makeRaft',
      },
      { file: 'rsm/replicated-state-machine.ts', find: '{ makeRaft }', replace: '{ ownRaft as makeRaft }' },
    ];
    const run = await runReference(definedTest(name), unseen);
    expect(run.failure).toBeNull();
    expect(run.faults.at(-1)?.fault).toMatchObject({ kind: 'partition', groups: [[0], [1], [2]] });
  },
);

test.each([
  ['K40', 'kvraft/service/stale-read', 'replicated.snapshots-only-if-asked'],
  ['P02', 'kvsrv/put-concurrent-reliable', 'kvsrv.maybe-only-in-doubt'],
])('the minor flaw %s is a warning in %s', async (id, name, rule) => {
  expect(await runReference(definedTest(name), labBug(id).patches)).toMatchObject({
    failure: null,
    findings: [{ reason: 'minor', rule }],
  });
});
