import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkProperty } from '../../property.ts';
import { specifiedLabs } from '../../specified-labs.ts';

const play = specifiedLabs();
const verdictOf = ({ status, failure }) => [status, failure?.observed ?? failure?.message];
const PASSED = ['passed', undefined];

describe('a clerk that gives up', () => {
  // The lab's final check would catch these clerks, too.
  const change = [/ {2}\},\n {2}rules:.*\n {2}\},\n/s, "isUnknown: (result) => result === 'timeout' },"] as const;
  /** The method gives up whenever the condition holds. `count` is the number of the clerk's earlier calls of it. */
  const givingUp = (method, condition) =>
    [
      'export function makeClerk(',
      `export function makeClerk(env) {
        const clerk = realClerk(env);
        let count = 0;
        return { ...clerk, ${method}: (...args) => { const gives = ${condition}; count++; return gives ? 'timeout' : clerk.${method}(...args); } };
      }
      function realClerk(`,
    ] as const;
  const added = (bug) => play('gossip', { name: 'every-point', change, bug });

  test.for(['get', 'put'])('in every %s fails the added tests', async (method) => {
    const { status, failure } = await added(givingUp(method, 'true'));
    expect([status, failure.rule, failure.message]).toEqual([
      'failed',
      'gossip.every-call-returns',
      `${method}() keeps giving up although the faults have ended, so the model has no result to check`,
    ]);
  });

  const [WORK, END] = ['await cluster.work({ draws: 8 });', 'await cluster.finalCheck();'];
  const GET = "await cluster.clerk().get('x');";
  const PUT = "await cluster.clerk().put('x', 'a');";
  test.for([
    ['fails a test that relies on the model', 'put', 'true', WORK, ['failed', 'gives-up']],
    [
      'fails although it has worked at first',
      'put',
      'Date.now() > start + 100',
      `${PUT} await cluster.sleep(200); ${WORK}`,
      ['failed', 'gives-up'],
    ],
    ['fails if no fault excuses it', 'put', 'true', PUT, ['failed', 'gives-up']],
    [
      'fails after a fault has ended',
      'get',
      'true',
      `cluster.restart(...cluster.nodes.server); ${GET}`,
      ['failed', 'gives-up'],
    ],
    ['may be what a test with faults demands', 'put', 'Date.now() < start + 50', `cluster.drop({}); ${PUT}`, PASSED],
    [
      'may be what a test without a server demands',
      'put',
      'true',
      `cluster.crash(...cluster.nodes.server); ${PUT}`,
      PASSED,
    ],
    ['may do so now and then', 'get', 'count % 2 === 0', WORK + END, PASSED],
    ['may need several attempts for a final read', 'get', 'count < 5', PUT + END, PASSED],
    ['may need time after its start', 'put', 'Date.now() < start + 20_000', WORK, PASSED],
  ])('%s', async ([, method, condition, body, verdict]) => {
    const [find, replace] = givingUp(method, condition);
    const bug = [find, `const start = Date.now() - performance.now(); ${replace}`] as const;
    expect(verdictOf(await play('gossip', { body, change, bug }))).toEqual(verdict);
  });

  test('fails if it never takes a lock that is free', async () => {
    const change = ['isPerKey: true,', "isPerKey: true, isUnknown: (result) => result === 'timeout',"] as const;
    const run = await play('locks', { name: 'every-point', change, bug: givingUp('acquire', 'true') });
    expect(verdictOf(run)).toEqual(['failed', 'gives-up']);
  });

  const LEAVES_DOWN = 'cluster.crash(...cluster.nodes.server); await cluster.work();';
  const RESTARTS = 'cluster.restart(...cluster.nodes.server);';
  const ONLY_PUTS = /random\.int.*?\n(.*)(crash: \['server'\])/s;

  test('gets its last chance after a restart, if the lab and the test both have restarts', async () => {
    const run = await play('bag', { body: RESTARTS + LEAVES_DOWN, change: [ONLY_PUTS, "['put', fresh]),$1$2"] });
    expect(verdictOf(run)).toEqual(PASSED);
  });

  test.for([
    ['the lab', RESTARTS + LEAVES_DOWN, '$1'],
    ['the test', LEAVES_DOWN, '$1$2'],
  ])('has no verdict if the test leaves a server down that %s never restarts', async ([, body, kept]) => {
    const { status, failure } = await play('bag', { body, change: [ONLY_PUTS, `['put', fresh]),${kept}`] });
    expect([status, failure.message, failure.actual]).toEqual([
      'inconclusive',
      'the lab’s model was not checked, because the test has never seen a result of put()',
      'server is still down',
    ]);
  });
});

test('a final read that has to wait keeps no other from being made', async () => {
  const body = `await cluster.finalCheck();
    deepEqual(cluster.history().map(({ method }) => method), ['take', 'put']);`;
  const change = ['mayWait:', "reads: [['take'], ['put', 'last']], mayWait:"] as const;
  expect(verdictOf(await play('bag', { body, change }))).toEqual(PASSED);
});

test('a lab whose realm cannot tell what it has read gives no verdict', async () => {
  const body = 'Object.prototype.toJSON = function () { if (this[0]?.found) throw 1; return this; };';
  const { status, failure } = await play('gossip', {
    body: `(await cluster.clerk().get('x')); ${body}`,
    fieldKinds: { 'clerk.get': { '': ['null'] } },
  });
  expect([status, failure.message]).toEqual(['inconclusive', expect.stringContaining('broken its connection')]);
});

test.for([
  ['aborts everything', 'false', ['failed', 'never-commits']],
  ['aborts whatever writes', 'Object.keys(writes).length === 0', ['failed', 'never-commits']],
  [
    'aborts most transactions',
    'Math.random() < 0.1 && Object.keys(reads).every((key) => reads[key] === (values[key] ?? null))',
    PASSED,
  ],
])('a store that %s, under a level', async ([, isValid, verdict]) => {
  const bug = ['Object.keys(reads).every((key) => reads[key] === (values[key] ?? null))', isValid] as const;
  expect(verdictOf(await play('bank', { body: 'await cluster.work({ clerks: 1, draws: 2 });', bug }))).toEqual(verdict);
});

describe('a budget', () => {
  checkProperty(
    'for latency is met by exactly the calls that are fast enough, whenever the test looks',
    fc.asyncProperty(fc.integer({ min: 1, max: 90 }), fc.boolean(), fc.boolean(), async (tenths, stops, isEarly) => {
      const delayMs = tenths * 100 + 50;
      const start = "const put = cluster.clerk().put('x', 'a');";
      const body = `const held = cluster.hold({ kind: 'reply' });
        const released = cluster.sleep(${delayMs}).then(() => held.release());
        ${isEarly ? `${start} const meter = cluster.measure();` : `const meter = cluster.measure(); ${start}`}
        await cluster.sleep(2000);
        ${stops ? 'meter.stop(); await put;' : ''}
        meter.expectAtMost({ latencyMs: 500 });
        await put; await released;`;
      expect((await play('gossip', { body })).status).toBe(delayMs < 500 ? 'passed' : 'failed');
    }),
    25,
  );

  test.for([
    ['a free lock', "cluster.hold({ kind: 'reply', to: b }); const waits = b.acquire('m', 'b');", 'failed'],
    ['a lock that is held', "const waits = b.acquire('l', 'b');", 'passed'],
  ])('for latency, with a call that waits for %s', async ([, start, status]) => {
    const body = `const [a, b] = [cluster.clerk(), cluster.clerk()];
      const meter = cluster.measure();
      await a.acquire('l', 'a');
      ${start}
      await cluster.completes(waits, 2000);
      meter.expectAtMost({ latencyMs: 500 });`;
    expect((await play('locks', { body })).status).toBe(status);
  });

  test('for latency has no verdict without a call', async () => {
    const { status, failure } = await play('gossip', { body: 'cluster.measure().expectAtMost({ latencyMs: 5 });' });
    expect([status, failure.message]).toEqual(['inconclusive', expect.stringContaining('no clerk has made a call')]);
  });

  const change = [
    'rules: {',
    "rules: { cheap: { sentence: 'few messages', kind: 'performance' }, spreads: { sentence: 'values spread' },",
  ] as const;
  const MEASURE = "const meter = cluster.measure(); await cluster.clerk().put('x', 'a');";
  const EXCEED = 'meter.expectAtMost({ messages: 0 });';

  test.for([
    ["{ rule: 'cheap' }", MEASURE + EXCEED, 'cheap'],
    ["{ rule: 'cheap' }", `${MEASURE} ok(meter.messages === 0);`, 'cheap'],
    ["{ rule: 'cheap' }", `${MEASURE} ok(false); ${EXCEED}`, 'tests-pass'],
    ["{ rule: 'cheap' }", `ok(false); ${MEASURE} ${EXCEED}`, 'tests-pass'],
    [
      "{ rule: 'cheap' }",
      'ok(false); await throughHelper(cluster); }); const throughHelper = ((cluster) => { cluster.measure();',
      'tests-pass',
    ],
    ["{ rule: 'cheap' }", `${MEASURE} meter.expectAtMost({ messages: 99 }); ok(false);`, 'tests-pass'],
    ["{ rule: 'cheap' }", 'ok(false);', 'cheap'],
    ["{ rule: 'spreads', budgetRule: 'cheap' }", MEASURE + EXCEED, 'cheap'],
    ["{ rule: 'spreads', budgetRule: 'cheap' }", `${MEASURE} ok(false); ${EXCEED}`, 'spreads'],
  ])('lends its rule to no other assertion: %s, %s', async ([options, body, rule]) => {
    expect((await play('gossip', { body, options, change })).failure.rule).toBe(`gossip.${rule}`);
  });

  test.for([
    ['', 'passed'],
    ['ok(false);', 'failed'],
  ])('that is waived lets the test go on: %s', async ([rest, status]) => {
    const body = `${MEASURE} ${EXCEED} await cluster.sleep(1); ${rest}`;
    const run = await play('gossip', {
      body,
      options: "{ rule: 'cheap' }",
      change,
      variation: { waived: ['gossip.cheap'] },
    });
    expect([run.status, run.findings]).toMatchObject([status, [{ reason: 'waived', rule: 'gossip.cheap' }]]);
  });
});

test.for([
  ['bag', undefined, { 'clerk.put': '"timeout"', 'clerk.take': '"timeout"' }],
  ['bag', ["result === 'timeout'", "result?.error === 'lost'"], { 'clerk.put': '{"error":"lost"}' }],
  ['bag', ["isUnknown: (result) => result === 'timeout',", ''], { 'clerk.put': '"refused"' }],
  ['bank', undefined, { 'clerk.commit': 'false' }],
])('a survey finds out how a clerk of %s may give up: %j', async ([lab, change, refusals]) => {
  const { survey } = await play(lab, { name: 'every-point', change, variation: { surveys: true } });
  expect(survey.refusals).toMatchObject(refusals);
});
