import { expect, test } from 'vitest';
import { definedTest } from '../../../src/labs/registry.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';

const SEEDS_MAX = 60;

test.each([
  'kvappend',
  'kvsrv',
  'rsm',
  'kvraft/service',
  'kvraft/snapshots',
  'kvraft1/service',
  'kvraft1/snapshots',
  'shardctrler',
  'shardkv',
  'shardkv1/concurrent',
])('the reference passes a run of %s/search, in which operations complete under faults', async (part) => {
  const { status, failure, commits, faults } = await runReference(definedTest(`${part}/search`));
  expect([status, failure]).toEqual(['passed', null]);
  expect(Math.min(commits, faults.length)).toBeGreaterThan(0);
});

const maybe = (replace: string) => ({ file: 'kvsrv/clerk.ts', find: "isRetry && reply.err === 'ErrVersion'", replace });

test.each([
  ['kvsrv', 'a put returned ErrMaybe, although no server replied with ErrVersion', maybe('isRetry')],
  ['kvsrv', 'a put returned ErrMaybe, although its clerk sent it only once', maybe("reply.err === 'ErrVersion'")],
  [
    'kvsrv',
    'a put returned ErrMaybe, although its first request was refused',
    {
      file: 'kvsrv/clerk.ts',
      find: 'if (reply !== undefined)',
      replace: "if (reply !== undefined && (isRetry || (reply as PutReply).err !== 'ErrVersion'))",
    },
  ],
  [
    'kvraft1/service',
    'a request is still blocked at server',
    {
      file: 'kvraft1/server.ts',
      find: 'submitted.value : submitted',
      replace: 'submitted.value : new Promise(() => {})',
    },
  ],
  [
    'mapreduce',
    'exited before the job was finished',
    { file: 'mapreduce/worker.ts', find: 'await pause(WAIT_MS);\n        continue;', replace: 'return;' },
  ],
  [
    'shardkv1/concurrent',
    'its last RPC went to a server that is down',
    { file: 'shardkv1/controller.ts', find: 'return finished >= (step as Move).num;', replace: 'return false;' },
  ],
  [
    'shardkv1/groups',
    'which it no longer owns',
    {
      file: 'shardkv1/shard-table.ts',
      find: 'if (num === shard.num && !shard.isServed) shard.store',
      replace: 'if (num < 0) shard.store',
    },
  ],
])('%s/search finds that %s', async (part, message, patch) => {
  let found: string | undefined;
  for (let seed = 1; seed <= SEEDS_MAX && found === undefined; seed++) {
    const { status, failure, findings } = await runReference(definedTest(`${part}/search`), [patch], {}, seed);
    // A minor rule fails only the tests that are about it.
    found = (status === 'failed' ? failure : findings?.find(({ reason }) => reason === 'minor'))?.message;
  }
  expect(found).toContain(message);
});
