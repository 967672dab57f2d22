import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { rankingsOf } from '../../../src/class/grades/rankings.ts';
import { TypeScriptSubmission } from '../../../src/languages/typescript/build/typescript-submission.ts';
import { measuresOf } from '../../../src/report/measures.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { entryOf } from '../../../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { compile } from '../../user-scenarios.ts';

const FOLDER = packagePath('tests', 'fixtures', 'register-lab');
const LAB = readFileSync(`${FOLDER}/lab.ts`, 'utf8');

let runner: TestRunner | undefined;
afterAll(() => runner?.close());

/** A proposal has two rounds with three acceptors, and each message takes 10 ms. */
async function play(body: string, isHidden = false) {
  const { script, scenarios, lab } = await compile(`${LAB}lab.test('agree/mine', async (cluster) => {
    const { acceptor } = cluster.nodes;
    const clerk = cluster.clerk();
    cluster.changeLinks({ latencyMs: [10, 10] });
    const propose = async (key = 'a') => { await clerk.propose(key, 'x'); await cluster.sleep(60); };
    ${body}
  });`);
  runner ??= new TestRunner({
    submission: await new TypeScriptSubmission(`${FOLDER}/solution`, {}).load([entryOf(lab)]),
    limits: { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 },
    consoleFd: undefined,
  });
  const declared = scenarios.find(({ name }) => name.endsWith('/mine'));
  const scenario = { ...declared, script, lab, points: 1, ...(isHidden && { isHidden }) };
  return (await runner.grade({ test: scenarioTest(scenario), seed: 1 })).run;
}

test.for([
  ['', '', 'meter.messages', 12],
  ['{ kind: "reply" }', '', 'meter.messages', 6],
  ['{ from: clerk, to: acceptor[0] }', '', 'meter.messages', 2],
  ['{ from: acceptor, to: acceptor }', '', 'meter.messages', 0],
  ['', 'cluster.drop({ to: acceptor[0] });', 'meter.messages', 10],
  ['', 'cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: [1, 1] });', 'meter.messages', 12],
  ['{ to: acceptor[0] }', '', 'meter.bytes', '{"key":"b","ballot":2000}{"key":"b","ballot":2000,"value":"x"}'.length],
  // The first save has the ballot 0 in place of 2000, and no value.
  ['', '', 'meter.savedBytes - 6 * cluster.sizes(acceptor[0]).state', -3 * 4],
  ['', '', 'meter.latenciesMs.length', 1],
  ['', '', 'meter.latenciesMs[0]', 40],
  ['', '', 'meter.elapsedMs', 100],
] as const)('measure(%s) counts only its stretch: %s %s', async ([filter, fault, cost, value]) => {
  const run = await play(`await propose('a'); ${fault}
    const meter = cluster.measure(${filter});
    await propose('b');
    meter.stop();
    const saved = cluster.sizes(acceptor[0]).state;
    await propose('c');
    cluster.report('cost', ${cost.replace('cluster.sizes(acceptor[0]).state', 'saved')});`);
  expect([run.failure, run.measures]).toEqual([null, [{ name: 'cost', value }]]);
});

test('measuring does not change a run', async () => {
  const { digest } = await play("await propose(); cluster.report('none', 0);");
  expect(await play('cluster.measure(); await propose();')).toMatchObject({ digest, status: 'passed' });
});

test.for([
  ['{ messages: 12, latencyMs: 40, elapsedMs: 100 }', undefined, undefined],
  ['{ messages: 11 }', 'at most 11 messages', '12 messages in 0.1 s'],
  ['{ messages: 12, latencyMs: 39 }', 'at most 39 ms', '40 ms'],
  ['{ savedBytes: 0 }', 'at most 0 bytes', expect.stringMatching(/^\d{3} bytes/)],
])('the budget %s', async ([budget, expected, actual]) => {
  const { status, failure, measures } = await play(`const meter = cluster.measure();
    await propose();
    cluster.report('messages', meter.messages);
    try { meter.expectAtMost(${budget}); } catch {}`);
  if (expected === undefined) expect(status).toBe('passed');
  else
    expect({ status, measures, ...failure }).toMatchObject({
      status: 'failed',
      measures: undefined,
      rule: 'register.tests-pass',
      expected,
      actual,
    });
});

const HELD = `const held = cluster.hold({ count: 1 }); await propose(); const [message] = held.messages;`;

test.for([
  ['cluster.measure().expectAtMost({ mesages: 1 });', "there is no option 'mesages'"],
  ['cluster.measure().expectAtMost({});', 'expected a budget'],
  ["cluster.measure({ method: 'Accept' });", "there is no option 'method'"],
  ["cluster.report('rate', 0 / 0);", "expected a finite number for 'rate', but got NaN"],
  ["cluster.report('rate', 1); cluster.report('rate', 2);", "it reports 'rate' twice"],
  [`${HELD} message.body.ballot = 0;`, 'it changes a message'],
  [`${HELD} delete message.body.key;`, 'it changes a message'],
  [`${HELD} message.body = {};`, 'it changes a message'],
  [`${HELD} message.to = acceptor[2];`, 'it changes a message'],
  ['cluster.drop({ where: ({ body }) => Object.assign(body, { key: 1 }) }); await propose();', 'it changes a message'],
])('%s gives no verdict', async ([body, words]) => {
  const { status, failure } = await play(body);
  expect([status, failure.message]).toEqual(['inconclusive', expect.stringContaining(words)]);
});

test('a held message can be compared and copied', async () => {
  const body = `${HELD} assert.deepEqual(message.body, { key: 'a', ballot: 1000 }); ({ ...message.body }).ballot = 0;`;
  expect((await play(body)).failure).toBeNull();
});

test('a hidden test cannot report a measure, which would tell of its inputs', async () => {
  expect((await play("cluster.report('rate', 1);", true)).failure.message).toContain('shows only its verdict');
});

const passed = (value: number) => ({ id: 'cost/a', status: 'passed', measures: [{ name: 'rate', value }] });

test.for([
  ['all seeds pass', [passed(1), passed(2)], [1.5]],
  ['a seed fails', [passed(1), { id: 'cost/a', status: 'failed' }], []],
  ['a seed has not run', [passed(1), { id: 'cost/a', status: 'skipped' }], []],
  ['a seed reports nothing', [passed(1), { id: 'cost/a', status: 'passed' }], []],
  ['another test has the name, too', [passed(1), { ...passed(3), id: 'cost/b' }], [1, 3]],
  ['a seed is also run in another order', [passed(1), { ...passed(3), strategy: 'holds.1' }], [1]],
])('the mean of a measure if %s', ([, tests, means]) => {
  expect(measuresOf({ parts: [{ tests }] }).map(({ value }) => value)).toEqual(means);
});

test.for([
  [{}, '1 b, 1 c, 3 a'],
  [{ isHigherBetter: true }, '1 a, 2 b, 2 c'],
] as const)('a ranking with %j has only graded submissions, and equal values share a rank', ([order, expected]) => {
  const submissions = Object.entries({ a: 10, b: 9, c: 9, unreviewed: 1 }).map(([id, value]) => ({
    id,
    student: {},
    status: id === 'unreviewed' ? 'incomplete' : 'graded',
    measures: [{ test: 'cost/a', name: 'rate', value, ...order }],
  }));
  const [{ places }] = rankingsOf({ submissions });
  expect(places.map(({ rank, grades }) => `${rank} ${grades[0].id}`).join(', ')).toBe(expected);
});
