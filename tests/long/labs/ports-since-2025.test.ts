import { describe, expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { checkQuorum } from '../../../reference/variants/raft/check-quorum.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import type { TestRun } from '../../../src/testkit/lab-test/test-run.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';

const inFile = (file: string) => (find: string, replace: string) => ({ file, find, replace });
const [controller, shardGroup] = [inFile('shardkv1/controller.ts'), inFile('shardkv1/group-server.ts')];
const [rsm, server] = [inFile('rsm.ts'), inFile('kvraft1/server.ts')];
const sleep = (ms: number) => `await new Promise((resolve) => setTimeout(resolve, ${ms}));`;

const GET = "Get: ({ key }: Get) => execute({ op: 'get', key }),";
const EXECUTE = 'const submitted = await rsm.submit(request);';
const SUBMIT = 'await replica.submit({ ...ids.next(), request })';

function asCourse(id: string, patches: readonly SourcePatch[], year = '2026'): Promise<TestRun> {
  return runReference(findTest(findCourse(year), id), patches, { checks: 'course' });
}

describe('a port fails what its original fails', () => {
  test.each([
    [
      '5B/join-leave',
      'a controller that rests for 1.8 s while it moves a shard',
      controller(
        "    await to.callUntilAnswered('InstallShard', { shard, num, entries });",
        `${sleep(1_200)} await to.callUntilAnswered('InstallShard', { shard, num, entries }); ${sleep(600)}`,
      ),
      'a configuration change took too long',
    ],
    [
      '5A/progress-join',
      'gets that always take 50 ms',
      shardGroup("Get: handler('get'),", `Get: async (args: object) => { ${sleep(50)} return handler('get')(args); },`),
      'the gets of clerk 1 take too long',
    ],
    [
      '5A/many-join-leave-reliable',
      'a clerk that keeps asking a group that has left',
      inFile('shardkv1/clerk.ts')('      config = undefined;', '      if (reply !== undefined) config = undefined;'),
      'clerk 1 has been waiting for too long',
    ],
    [
      '4A/leader-partition',
      'a leader that gives its requests up after a second',
      rsm(SUBMIT, `await Promise.race([${SUBMIT.slice(6)}, new Promise<undefined>((end) => setTimeout(end, 1_000))])`),
      expect.stringMatching(/^all requests at server \d returned before the partition healed$/),
    ],
    [
      '4A/leader-partition',
      'a deposed leader that takes 1.5 s to refuse',
      rsm(
        '      return result === undefined ?',
        `if (result === undefined) ${sleep(1_500)} return result === undefined ?`,
      ),
      expect.stringMatching(/^server \d has been waiting for too long$/),
    ],
    [
      '4A/basic',
      'a leader that rejects a request and executes it',
      rsm('return result === undefined ?', 'return result === undefined || result.value === 3 ?'),
      'submit() returned the wrong result',
    ],
  ])('%s: %s', async (id, _, patch, message) => {
    expect((await asCourse(id, [patch])).failure?.message).toEqual(message);
  });
});

describe('what the original does not check is a further check', () => {
  test.each([
    [
      '2/reliable-basic',
      'a lock that is never released',
      [inFile('lock/lock.ts')('if (value !== me) return;', 'return;')],
    ],
    ['4C/speed', 'a log that is never trimmed', [server('    ...env,', '    ...env,\n    maxRaftState: -1,')]],
    [
      '5C/concurrent-reliable',
      'controllers that change nothing once there are several',
      [
        controller(
          '    async initController() {',
          '    async initController() {\n      this.changeConfigTo = async () => {};',
        ),
      ],
    ],
  ])('%s: %s', async (id, _, patches) => {
    expect((await asCourse(id, patches)).status).toBe('passed');
    const { failure } = await runReference(findTest(findCourse('2026'), id), patches);
    expect(failure?.isInEnding ?? failure?.isBeyondCourse).toBe(true);
  });

  test('an empty value that is dropped passes 2/reliable-put, and fails our test of odd texts', async () => {
    const patches = [inFile('kvsrv/clerk.ts')('{ key, value, version }', "{ key, value: value || '?', version }")];
    expect((await asCourse('2/reliable-put', patches)).status).toBe('passed');
    expect((await runReference(findTest(findCourse('2026'), '2/odd-texts'), patches)).status).toBe('failed');
  });

  test('a group that serves nothing while a shard moves passes 5A/progress-join, and fails a short run', async () => {
    const { patches } = labBug('H10');
    expect((await asCourse('5A/progress-join', patches)).status).toBe('passed');
    const { failure } = await runReference(findTest(findCourse('2026'), '5A/late-steps'), patches);
    expect(failure).toMatchObject({ isInShortRun: true, rule: 'sharding.unaffected-shards' });
  });

  test('the course’s model ignores the version of a get', async () => {
    const outdated = server(
      GET,
      `Get: async ({ key }: Get) => {
        const reply = await execute({ op: 'get', key });
        if (reply.version !== 7 || env.hasErred) return reply;
        env.hasErred = true;
        return { ...reply, version: 6 };
      },`,
    );
    const { status, findings } = await asCourse('4B/basic', [outdated]);
    expect([status, findings?.map(({ reason }) => reason)]).toEqual(['passed', ['further check']]);
  });
});

test('a leader that steps down without a majority is told that the course’s test fails it', async () => {
  const { status, findings } = await runReference(
    findTest(findCourse('2026'), '4A/leader-partition'),
    checkQuorum.patches,
  );
  expect([status, findings?.map(({ reason, property }) => [reason, property])]).toEqual([
    'passed',
    [['advice', 'a leader keeps waiting']],
  ]);
});

describe('the years differ', () => {
  const slowPut = server(EXECUTE, `if (request.version === 5) ${sleep(500)} ${EXECUTE}`);
  const patient = inFile('rsm/server-group.ts')('const PATIENCE_MS = 500;', 'const PATIENCE_MS = 1_500;');
  const oneKey = inFile('lock/lock.ts')(
    '{ clerk, name }: LockEnv): Lock {',
    "{ clerk }: LockEnv): Lock {\n  const name = 'l';",
  );

  test.each([
    ['4B/speed', 'one put that takes 0.5 s', [slowPut, patient]],
    ['2/one-client-reliable', 'locks that share one key', [oneKey]],
  ])('%s: %s passes only in 2025', async (id, _, patches) => {
    const statusIn = async (year: string) => (await asCourse(id, patches, year)).status;
    expect([await statusIn('2025'), await statusIn('2026')]).toEqual(['passed', 'failed']);
  });
});
