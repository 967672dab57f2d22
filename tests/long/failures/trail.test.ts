import { describe, expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { inquiryInto } from '../../../src/failures/explain/lab-lemmas.ts';
import { attemptsOf } from '../../../src/failures/record/requests.ts';
import { taskAttemptsOf } from '../../../src/labs/mapreduce/lemmas/task-attempts.ts';
import type { Evidence } from '../../../src/testkit/lab-test/failure.ts';
import type { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { labs } from '../../cli/in-process.ts';
import { buggyReference, inFile } from '../../scenario/search/buggy.ts';
import { explained, firstScreenOf, screenOf } from '../../scenario/search/explained.ts';

const WRONG = { kind: 'wrong-value', property: 'linearizability', event: 0, stack: '' } as const;
const reduce = inFile('mapreduce/run-reduce.ts');
const [table, controller] = [inFile('shardkv1/shard-table.ts'), inFile('shardkv1/controller.ts')];
const skipsMissing = reduce(
  'await files.read(intermediateName(map, reduce))',
  "await files.read(intermediateName(map, reduce)).catch(() => '[]')",
);

describe('the explanation of a job follows its task and its files', () => {
  test('a reduce task removes its input, and its worker crashes', async () => {
    const removes = reduce(
      'for (const { key, value } of pairs) {',
      'await files.remove(intermediateName(map, reduce));\nfor (const { key, value } of pairs) {',
    );
    const screen = await screenOf('mapreduce/crash-in-write', [removes, skipsMissing]);
    expect(screen).toMatch(/✗ .* removes mr-\d-\d, which another attempt of the task needs/);
    expect(screen).toContain('await files.remove(intermediateName(map, reduce));');
    expect(screen).toMatch(/crash worker \d/);
  });

  test('a reduce task that begins too early is not called the worker’s mistake', async () => {
    const early = inFile('mapreduce/task-table.ts')(
      'this.completed === this.tasks.length',
      "this.tasks.every(({ state }) => state !== 'idle')",
    );
    const screen = await screenOf('mapreduce/straggler', [early, skipsMissing]);
    expect(screen).not.toContain('✗');
  });
});

describe('the explanation of a service follows its key', () => {
  test('to the get that a leader in a minority has answered, although the test names no step', async () => {
    const [{ file, find, replace }] = labBug('K01').patches;
    const screen = await screenOf('kvraft/service/one-partition', [inFile(file)(find, replace)]);
    expect(screen).toMatch(/✗ .* answers get\("1"\), without going through the log/);
    expect(screen).toMatch(/server\.ts:\d+, in Get/);
  });
});

describe('the explanation of a sharded service follows the shard', () => {
  test('labs test shows the groups early in a hang, and the refusal with its values', async () => {
    const folder = buggyReference(
      inFile('shardkv/handover.ts')(
        'cargo.configNum > this.machine.configNum',
        'cargo.configNum >= this.machine.configNum',
      ),
    );
    const { stdout } = await labs(['test', '4B/join-leave', '--submission', folder, '--seeds', '1']);
    expect(stdout).toMatch(/still waiting at \d,\d+ ms:\n.*Query to controller \d got configuration 2/s);
    expect(stdout).toMatch(/server-100-\d +keeps waiting: InstallShard to server-101-\d got ErrNotReady/);
    expect(stdout).toMatch(/server-101-\d rejects InstallShard \{configNum: 2, .*this\.machine\.configNum = 2/s);
    expect(stdout).not.toContain('clerk.ts');
  });

  test('a group that refuses a repeated InstallShard is shown, and nobody is accused', async () => {
    const screen = await screenOf('shardkv1/groups/many-join-leave-unreliable', [
      table(
        'if (num > this.shards[place]!.num) {',
        "if (num === this.shards[place]!.num) return { err: 'ErrOutdated' };\nif (num > this.shards[place]!.num) {",
      ),
      controller(
        "await to.callUntilAnswered('InstallShard', { shard, num, entries });",
        "if ((await to.callUntilAnswered<FreezeReply>('InstallShard', { shard, num, entries })).err !== 'OK') await new Promise(() => {});",
      ),
    ]);
    expect(screen).toMatch(
      /replies ErrOutdated to InstallShard\(shard \d+, num \d+\) from controller.*return \{ err: 'ErrOutdated' \}; → yes/s,
    );
    expect(screen).not.toContain('✗');
  });

  test('the calls of a clerk to a group that has left are folded', async () => {
    const stays = inFile('shardkv1/clerk.ts')(
      '      config = undefined;',
      'if (reply !== undefined) config = undefined;',
    );
    const screen = await screenOf('shardkv1/groups/join-leave-basic', [stays]);
    expect(screen).toMatch(/clerk \d+ sends Get\("k\d+"\) to server-\d-\d, which is down \(\d+ times since/);
    expect(screen).toMatch(/crash server-/);
    expect(screen).not.toContain('✗');
  });
});

test('a crash names the last writer of the variable that its line uses', async () => {
  const drops = inFile('mapreduce/task-table.ts')('this.completed++;', 'this.tasks = null as never;');
  expect(await firstScreenOf('mapreduce/wc', [drops])).toMatch(
    /tasks .* → null\n task-table\.ts:\d+: this\.tasks = null as never;\n(.*\n)*> \d+ │ .*this\.tasks/,
  );
});

const ACCUSATIONS_MAX = 20;

/** Evidence that accuses each of some operations and tasks of a run. */
function accusations(run: RecordedRun): Evidence[][] {
  const ended = attemptsOf(run).filter(({ end }) => end !== undefined);
  const ofOperations = ended.map(({ end = 0, node }, place): Evidence[] => {
    const before = ended.slice(0, place).findLast((other) => other.method !== 'get' && (other.end ?? 0) < end);
    const missed: Evidence[] = before ? [{ event: before.end ?? 0, node: before.node, role: 'before', text: '' }] : [];
    return [...missed, { event: end, node, role: 'consequence', text: '' }];
  });
  const ofTasks = taskAttemptsOf(run).map(({ node, given }): Evidence[] => [
    { event: given.returned ?? 0, node, role: 'before', text: '' },
  ]);
  const all = [...ofOperations, ...ofTasks];
  return all.filter((_, place) => place % Math.ceil(all.length / ACCUSATIONS_MAX) === 0);
}

test.each(['mapreduce/crash-in-write', 'kvraft/snapshots/search', 'shardkv1/groups/join-leave-basic'])(
  'correct code is accused of nothing in %s, whatever is said to have failed',
  async (name) => {
    const { explanation, code, failure } = await explained(name, []);
    expect(failure).toBeNull();
    const all = accusations(explanation.run);
    expect(all).not.toHaveLength(0);
    for (const evidence of all) {
      const inquiry = inquiryInto({ run: explanation.run, question: { ...WRONG, evidence }, code });
      expect(inquiry && (inquiry.broken() ?? 'nothing')).toBe('nothing');
    }
  },
);
