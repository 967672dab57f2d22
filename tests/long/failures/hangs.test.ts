import { expect, test } from 'vitest';
import { wordedTable } from '../../../src/failures/record/table.ts';
import { labs } from '../../cli/in-process.ts';
import { inFile } from '../../scenario/search/buggy.ts';
import { explained } from '../../scenario/search/explained.ts';
import { planted } from './explain-bug.ts';

function textOf({ explanation, table }): string {
  const { title, rows } = wordedTable(explanation.run, table);
  return [title, ...rows.map(({ who, text }) => `${who}: ${text}`)].join('\n');
}

test('a follower that is cut off and keeps refusing is shown with its own state, and not with its leader’s', async () => {
  const asksLeader = "if (!replica.isLeader()) return { err: 'ErrWrongLeader' };";
  const asksShard = "if (!machine.canServe(key2shard(command.key))) return { err: 'ErrWrongGroup' };";
  const bug = inFile('shardkv/server.ts')(asksLeader, `${asksShard}\n${asksLeader}`);
  const text = textOf(await explained('shardkv/swarm', [bug], 3));
  const [, server] = /^clerk \d+: \w+ to (\S+) got ErrWrongGroup/m.exec(text);
  expect(text).toMatch(new RegExp(`^${server}: does not lead, is cut off from its group.*; config \\d`, 'm'));
  expect(text).toMatch(new RegExp(`^faults: [^;]*${server}`, 'm'));
});

test('a clerk that stays with one server is told which one leads', async () => {
  const bug = inFile('rsm/server-group.ts')('(first + offset) % this.servers.length', 'first + 0 * offset');
  const text = textOf(await explained('kvraft/service/one-partition', [bug]));
  expect(text).toMatch(/^clerk \d+: has not tried server [1-4], which leads$/m);
});

const inStore = (find: string, replace: string) => ({ file: 'kvappend.ts', find, replace });
const RETURNS = 'if (answer !== undefined) return answer;';
const VALUES = 'const values = new Map<string, string>();';
const CLERKS = {
  'never returns a good reply': [
    [inStore(RETURNS, `if (sequence === 3) await new Promise(() => {});\n${RETURNS}`)],
    /in ask: .*\n.* await new Promise[^\n]*→ waits since/s,
  ],
  'backs off from a wrong refusal': [
    [
      inStore("=> values.get(key) ?? '',", "=> {\nif (values.has(key)) return { err: 'ErrBusy' };\nreturn '';\n},"),
      inStore('for (;;) {', 'for (let ms = RETRY_PAUSE_MS; ; ms *= 2) {'),
      inStore(RETURNS, "if (typeof answer === 'string') return answer;"),
      inStore('pause(RETRY_PAUSE_MS)', 'pause(ms)'),
    ],
    /in Get: server rejects .*'ErrBusy' \}; +→ yes/s,
  ],
};

test.each(Object.keys(CLERKS).flatMap((name) => ['is quiet', 'has a timer'].map((server) => [name, server])))(
  'the faulty line is quoted if a clerk %s, and its server %s',
  async (name, server) => {
    const [patches, quoted] = CLERKS[name];
    const timer = server === 'is quiet' ? [] : [inStore(VALUES, `${VALUES}\nsetInterval(() => {}, 100);`)];
    const cwd = planted({ solution: 'typescript', test: '2/basic', patches: [...patches, ...timer] }).folder;
    expect((await labs(['test', '2/basic', '--course', '2024'], { cwd })).stdout).toMatch(quoted);
  },
);
