import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changeFiles } from '../../../bench/change-files.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { KeptExplanations } from '../../../src/failures/root-cause/kept-explanations.ts';
import { KVRAFT_ENTRY } from '../../../src/labs/kvraft/entry.ts';
import { KVSRV_ENTRY } from '../../../src/labs/kvsrv/entry.ts';
import { MAPREDUCE_ENTRY } from '../../../src/labs/mapreduce/entry.ts';
import { RAFT_ENTRY } from '../../../src/labs/raft/entry.ts';
import { SHARDKV_ENTRY } from '../../../src/labs/shardkv/entry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../cli/labs.ts';
import { withRaft } from '../../pull-requests/repository.ts';
import { compile, IMPORTS, RACES, scenarioFile } from '../../user-scenarios.ts';

async function runnerOf(folder, entries) {
  const submission = await findSubmission(folder).load(entries);
  return new TestRunner({ submission, limits: { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 }, consoleFd: undefined });
}

let correct: TestRunner;
beforeAll(async () => {
  correct = await runnerOf(packagePath('reference', 'labs'), [
    RAFT_ENTRY,
    KVRAFT_ENTRY,
    KVSRV_ENTRY,
    MAPREDUCE_ENTRY,
    SHARDKV_ENTRY,
  ]);
});
afterAll(() => correct.close());

/** `$` stands for the cluster. */
async function play(body, { part = 'raft/log', runner = correct, options = {}, ...run } = {}) {
  const { script, scenarios } = await compile(scenarioFile(`${part}/mine`, body.replaceAll('$', 'cluster'), options));
  return (await runner.grade({ test: scenarioTest({ ...scenarios[0], script }), seed: 1, ...run })).run;
}

const KV = 'kvraft/service';
const CUT_OFF =
  "const [s] = $.servers; $.partition([s]); await $.agree('x'); await $.until(() => $.applied(s).length > 0, 500);";
const TERM = 'const term = async (s) => (await $.state(s)).term; const s = await $.leader();';
const LEADERS = '$.servers.filter(async (s) => (await $.state(s)).isLeader)';

describe('a mistake is shown at its line, and gives no verdict', () => {
  test.for([
    ['$.partion();', "has no 'partion'"],
    ['assert.ok((await $.leader()).isLeader);', "has no 'isLeader'"],
    ['claster.heal();', 'claster is not defined'],
    ['$.drop({ form: $.servers });', "no option 'form'"],
    ['$.partition($.servers[0]);', 'an array of nodes, but got server 0'],
    ['await new Promise((resolve) => setTimeout(resolve, 100));', 'cannot use setTimeout'],
    ['process.exit(0);', 'cannot use process'],
    ["$.agree('x');", 'agree() is not awaited'],
    ["$.agree('x');\nassert.deepEqual($.applied($.servers[0]), ['x']);", 'agree() is not awaited'],
    ["$.agree('x');\nawait $.sleep(3000);", 'agree() is not awaited'],
    ['$.crash($.leader());', 'a server, but got a promise'],
    ["(async () => await $.agree('x'))();\nawait $.sleep(1);", 'agree() is still waiting'],
    ['(async () => { await $.sleep(5); null.x; })();\nawait $.sleep(50);', 'TypeError'],
    ['await $.until(async () => { await $.leader(); }, 2000);', 'returns undefined'],
    ['await $.until(() => { $.servers.length > 0; }, 100);', 'returns undefined'],
    ['let n = 0; await $.until(() => { if (n++ === 0) return false; }, 1000);', 'returns undefined'],
    ['$.partition([$.servers[0]]); await $.until(() => {}, 100);', 'returns undefined'],
    ['await $.until(() => { assert.equal($.applied($.servers[0]).length, 1); });', 'not yet returned true or false'],
    ['await $.until(async () => assert.ok((await $.state($.servers[0])).term));', 'not yet returned true or false'],
    ['await $.until(async () => $.state($.servers[0]).term > 0, 1000);', 'state() is not awaited'],
    [`await $.until(async () => ${LEADERS}.length === 1, 1000);`, 'filter() does not await'],
    [
      `await $.leader(); const leaders = ${LEADERS}; await $.sleep(1); assert.equal(leaders.length, 1);`,
      'filter() does not',
    ],
    ["const first = async () => await $.agree('x'); assert.equal(first(), 1);", 'compares a promise'],
    ["await $.agree('x'); assert.equal($.applied($.servers[0]), ['x']);", 'compares the identities'],
    [`${TERM} assert.equal(await $.state(s), { isLeader: true, term: await term(s) });`, 'compares the identities'],
    [`${TERM} assert.ok(term(s) > 0);`, 'in place of its value'],
    [`${TERM} await $.until(async () => term(s) > 0, 100);`, 'in place of its value'],
    [`${TERM} assert.ok(!term(s));`, 'used as a condition'],
    [`${TERM} await $.until(async () => !term(s), 100);`, 'used as a condition'],
    [`${TERM} if (term(s)) assert.fail();`, 'used as a condition'],
    [`${TERM} assert.deepEqual([s].map(term), [1]);`, 'compares a promise'],
    ["assert.equal(await $.agree('x'), '1');", 'compares a number with a string'],
    ["await $.agree('x'); assert.deepEqual($.applied($.servers[0]), 'x');", 'compares an array with a string'],
    ["assert.equal(await $.clerk().get('x'), '');", 'compares an object with a string', 'kvsrv'],
    ['for (;;);', 'without letting time pass'],
    ['const again = async () => again(await 0); await again();', 'without letting time pass'],
    ['while (!(await $.state($.servers[0])).isLeader);', 'without letting time pass'],
    ['$.crash(...$.servers); for (;;) await $.sleep(1000);', 'has not ended after 300 s'],
    ["$.crash(...$.servers.slice(1)); await $.agree('x');", 'no majority'],
    ['$.drop({}); await $.leader();', 'the scenario drops messages'],
    ['$.drop({ where: ({ to }) => $.crash(to) });\nawait $.leader();', 'may only look'],
    [
      '$.drop({}); await $.until(async () => (await Promise.all($.servers.map($.state))).some((s) => s.isLeader), 3000);',
      'drops messages',
    ],
    ["$.drop({ kind: 'reply', to: await $.leader() }); await $.agree('x');", 'drops replies'],
    ["const [s] = $.servers; $.drop({ from: s }); $.drop({ to: s }); await $.agree('x');", 'drops messages'],
    ["const fill = async () => { await $.agree('x'); }; fill();\nawait $.sleep(1); assert.fail();", 'not awaited'],
    ["['x'].forEach(async (x) => { await $.agree(x); });\nassert.fail();", 'not awaited'],
    ['assert.ok((await $.state($.servers[0])).leader);', "has no 'leader'"],
    ["assert.equal((await $.clerk().get('x')).verison, 0);", "has no 'verison'", 'kvsrv'],
    ["const clerk = $.clerk(); $.drop({ to: clerk }); await clerk.get('x');", 'drops messages', 'kvsrv'],
    ["Function('return process')();", 'Code generation'],
    ["$.heal.constructor('return process')();", 'Code generation'],
    ['while ($.servers[0].isRunning);', 'without letting time pass'],
    [CUT_OFF, 'until() times out while server 0 is cut off'],
    [CUT_OFF.replace('partition([s])', 'pause(s)'), 'until() times out while server 0 is paused'],
    [CUT_OFF.replace('partition([s])', 'crash(s)'), 'until() times out while server 0 is down', 'raft/persistence'],
    [CUT_OFF.replace('partition([s])', 'crash(s)'), 'until() waits while server 0 is down'],
    [
      'const [s] = $.servers; $.partition([s]); const d = $.drop({ to: s }); await $.until(() => d.messages.length, 2000);',
      'is cut off',
    ],
    [
      "const c = $.clerk(); $.partition([c]); await $.until(async () => (await c.get('x')).version === 0, 50);",
      'get() times out',
      'kvsrv',
    ],
    ['$.pause(...$.servers); void (async () => { for (;;) await $.sleep(7000); })(); await $.leader();', 'are paused'],
    [
      'const s = await $.leader(); $.partition([s]); const other = await $.leader(); await $.until(async () => !(await $.state(other)).isLeader, 2000);',
      'until() times out while server',
    ],
    ["$.pause($.servers[0]); await $.submit($.servers[0], 'x');", 'which is paused'],
    ["$.drop({ kind: 'reply' }).deliver();", 'cannot be delivered'],
    [
      "$.drop({ method: 'Vote' }); await $.leader(); assert.fail();",
      'never matched (methods seen: AppendEntries, RequestVote)',
    ],
    ['const h = $.hold({ where: (m) => m.body.Term }); await $.until(() => h.messages.length, 2000);', 'never matched'],
    ["const h = $.hold({ containing: 'candidateId' }); await $.until(() => h.messages.length, 2000);", 'never matched'],
    ['$.restart($.servers[0]);', 'needs persistence'],
    ['$.changeLinks({ latencyMs: 50 });', 'the least and the most milliseconds'],
    ['$.changeLinks({ latencyMs: [0, 60_000] });', 'up to 5000'],
    ['$.changeLinks({ holdProbability: 2 });', 'a number from 0 to 1'],
    ['$.changeLinks({}, 1);', 'a node, but got 1'],
    ['$.setClock($.servers[0], 0);', 'a rate from 0.1 to 10'],
    ["$.crashAfter($.servers[0], 'vote');", "'persist', 'send', 'reply' or 'apply'"],
    ["$.crashAfter($.servers[0], 'send', { skip: -1 });", 'a whole number'],
    ['$.sizes($.clerk());', 'a server, but got clerk 0', KV],
    ['$.groups[0].others($.groups[1].servers[0]);', 'one of server-100-0', 'shardkv'],
    ['$.changeLinks({ latencyMs: [4000, 5000] }); await $.leader();', 'links delay or duplicate messages'],
    [
      'for (const s of $.servers) $.setClock(s, 0.1); await $.until(() => Date.now() < 0, 1);',
      'on a clock of another speed',
    ],
    [
      "for (const s of $.servers) for (const skip of [0, 40]) $.crashAfter(s, 'persist', { skip }); await $.clerk().put('x', '1');",
      'are down',
      KV,
    ],
    ["const clerk = $.clerk(); $.partition([clerk]); await clerk.get('x');", 'clerk 0 is cut off', KV],
    ["const clerk = $.clerk(); clerk.put('x', '1'); await clerk.get('x');", 'still busy with put()', KV],
    ["await $.clerk().put('x', 1);", 'a string as the value', KV],
    ['await $.until(() => !$.coordinator.isRunning);', 'no worker', 'mapreduce'],
    [
      '$.hold({ from: $.worker() }); await $.until(() => !$.coordinator.isRunning);',
      'holds messages from worker 0',
      'mapreduce',
    ],
    [
      "const c = $.clerk(); $.drop({ to: c }); let v; c.get('x').then((x) => { v = x; }); await $.until(() => v === '', 2000);",
      'drops messages to clerk 0',
      KV,
    ],
  ])('%s', async ([body, words, part]) => {
    expect(await play(body, { part })).toMatchObject({
      status: 'inconclusive',
      failure: { cause: 'broken-scenario', message: expect.stringContaining(words), scenario: { line: 3 } },
    });
  });
});

test.for([
  "assert.equal(await $.agree('x'), 99);",
  'await $.until(() => false, 100);',
  'await $.until(async () => $.applied($.servers[0]).length, 100);',
  "const op = $.agree('x'); await $.until(() => false, 100); await op;",
  'const start = Date.now(); await $.until(async () => { assert.ok(Date.now() - start < 50); return false; });',
  'assert.equal($.servers[0], $.servers[1]);',
  'const work = (async () => {})(); if (work) await work; assert.fail();',
  "await $.agree('x'); assert.deepEqual($.applied($.servers[0]), ['y']);",
  "assert.equal(await $.submit(await $.leader(), 'x'), undefined);",
  'await Promise.all([$.sleep(1)].filter((each) => each)); assert.ok(0);',
  "const work = (async () => { await $.agree('x'); })(); assert.fail(); await work;",
  'const check = $.sleep(5).then(() => assert.fail());\nawait $.sleep(50); await check;',
])('%s fails the test at its line', async (body) => {
  expect(await play(body)).toMatchObject({ status: 'failed', failure: { cause: 'assertion', scenario: { line: 3 } } });
});

test.for([
  ['assert.ok(false);', ''],
  ['assert(undefined);', ''],
  ['assert.strict(false);', ''],
  ['assert.strict.ok(null);', ''],
  ['assert.ok(0);', '0'],
  ['assert.strict.equal(false, true);', 'false'],
])('%s shows the actual value %j', async ([body, actual]) => {
  expect((await play(body)).failure).toMatchObject({ cause: 'assertion', actual });
});

test('an assertion proves nothing in a run without the scenario’s faults', async () => {
  const body = '$.crash($.servers[0]); assert.ok(!$.servers[0].isRunning);';
  expect((await play(body)).status).toBe('passed');
  expect((await play(body, { variation: { omittedFaults: [0] } })).status).toBe('inconclusive');
});

test.for([
  'const item = { map: new Map() }; assert.equal($.random.pick([item]), item);',
  'const { messages } = $.drop({ count: 1 }); await $.until(() => messages.length > 0);',
  'assert.deepEqual(await $.state($.servers[0]), { term: 0, isLeader: false });',
  "$.drop({ from: await $.leader(), kind: 'request' }); await $.agree('x');",
])('a correct solution passes %s', async (body) => {
  expect((await play(body)).failure).toBe(null);
});

test.for([
  [
    'changeLinks',
    `const s = await $.leader();
    const time = async (x) => { const since = Date.now(); await $.agree(x); return Date.now() - since; };
    $.changeLinks({ latencyMs: [60, 60] }, s);
    const slow = await time('x');
    $.heal();
    await $.sleep(200);
    assert.ok(slow >= (await time('y')) + 60);`,
  ],
  [
    'setClock',
    `const s = await $.leader();
    const sent = async () => { let n = 0; const d = $.drop({ from: s, where: () => ++n < 0 }); await $.sleep(2000); d.stop(); return n; };
    const usual = await sent();
    $.setClock(s, 3);
    assert.ok((await sent()) > 2 * usual);`,
  ],
  [
    'crashAfter',
    `const s = await $.leader();
    const before = $.sizes(s);
    $.crashAfter(s, 'persist');
    assert.ok(s.isRunning);
    await $.submit(s, 'x');
    assert.deepEqual([s.isRunning, $.sizes(s).state > before.state, before.snapshot], [false, true, 0]);`,
  ],
])('%s has its effect', async ([, body]) => {
  expect((await play(body, { part: 'raft/persistence' })).failure).toBe(null);
});

test.for([
  [{}, false],
  [{ maxRaftState: 100 }, true],
])('with the options %j, a few writes lead to a snapshot: %s', async ([options, hasSnapshot]) => {
  const body = `const c = $.clerk(); for (const x of 'abc') await c.put(x, x);
    assert.equal($.sizes(await $.leader()).snapshot > 0, ${hasSnapshot});`;
  expect((await play(body, { part: 'kvraft/snapshots', options })).failure).toBe(null);
});

test.for([
  ["await $.agree('x');", 'raft/log', { commits: 1, elections: 1 }, null],
  ["await $.agree('x');", 'raft/log', { commits: 2 }, { expected: '2 or more committed commands', actual: '1' }],
  ["$.crashAfter(await $.leader(), 'send'); await $.sleep(500);", 'raft/log', { crashes: 1 }, null],
  [
    "$.crashAfter(await $.leader(), 'apply'); await $.sleep(500);",
    'raft/log',
    { crashes: 1 },
    { expected: '1 or more crashes', actual: '0' },
  ],
  ["await $.clerk().get('x');", 'kvsrv', { operations: 1 }, null],
  ['', 'kvsrv', { commits: 1 }, { message: expect.stringContaining("kvsrv does not count 'commits'") }],
])('%s in %s gets a verdict only with its minimum %j', async ([body, part, minimum, failure]) => {
  expect(await play(body, { part, options: { minimum } })).toMatchObject({
    status: failure ? 'inconclusive' : 'passed',
    failure,
  });
});

test('no fault excuses a Raft that never commits', async ({ onTestFinished }) => {
  const folder = withRaft();
  changeFiles(folder, { 'raft/leader.ts': ['server.commitIndex = n;', ''] });
  const runner = await runnerOf(folder, [RAFT_ENTRY]);
  onTestFinished(() => runner.close());
  for (const fault of [
    "$.drop({ from: await $.leader(), kind: 'request' })",
    "$.drop({ to: $.others(await $.leader())[0], containing: 'x' })",
    "$.drop({ method: 'Vote' })",
    '$.drop({ to: $.servers[0] }); await $.until(() => false, 1000)',
    '$.crash($.servers[0])',
    '$.changeLinks({ latencyMs: [20, 40] }); $.setClock($.servers[0], 2)',
  ])
    expect(await play(`${fault}; await $.agree('x');`, { runner }), fault).toMatchObject({
      status: 'failed',
      failure: { kind: 'liveness' },
    });
});

test('a run that passes warns of a filter that never matched', async () => {
  expect(await play("$.drop({ method: 'AppendEntrys' }); await $.agree('x');")).toMatchObject({
    status: 'passed',
    findings: [{ reason: 'unmatched filter', scenario: { line: 3 } }],
  });
});

test.for([
  ['drop', 'deliver'],
  ['hold', 'release'],
])('after %s, the sender retries, and %s brings the old request', async ([begin, end]) => {
  const body = `const clerk = $.clerk();
    const late = $.${begin}({ from: clerk, count: 1 });
    await clerk.put('x', 'one', 0);
    late.${end}();
    await $.sleep(100);`;
  const { failure, events } = await play(body, { part: 'kvsrv' });
  const without = await play(body.replace(`late.${end}();`, ''), { part: 'kvsrv' });
  expect([failure, events]).toEqual([null, without.events + 1]);
});

test.for([
  ['crash(s)', false, 12],
  ['restart(s)', true, 9],
  ['pause(s)', true, 12],
  ['partition([s])', true, 12],
])('directly after %s, the getters are true', async ([fault, isRunning, applied]) => {
  const body = `for (let i = 0; i < 12; i++) await $.agree('c' + i);
    const s = await $.leader();
    const before = await $.state(s);
    $.${fault};
    assert.deepEqual([s.isRunning, $.applied(s).length], [${isRunning}, ${applied}]);
    if (s.isRunning) assert.deepEqual(await $.state(s), { ...before, isLeader: ${applied === 12} });
    if (${applied === 12}) assert.notEqual(await $.leader(), s);`;
  expect((await play(body, { part: 'raft/snapshots' })).failure).toBe(null);
});

test('calls that race with each other always give the same run', async () => {
  expect(await play(RACES.body)).toMatchObject({ status: 'passed', digest: RACES.digest });
});

test('an operation may wait for as long as the scenario keeps its fault', async () => {
  const body =
    "$.partition(...$.servers.map((s) => [s])); const op = $.agree('x'); await $.sleep(59_990); $.heal(); await op;";
  expect((await play(body)).failure).toBe(null);
});

test('unnamed clerks reach only the largest side, since a correct deposed leader may keep them waiting', async () => {
  const body = `const early = $.clerk();
    await early.put('x', '1');
    const deposed = await $.leader();
    $.partition($.others(deposed));
    const clerks = [early, $.clerk(), $.clerk()];
    const asked = $.drop({ from: clerks, to: deposed });
    await Promise.all(clerks.map((clerk) => clerk.get('x')));
    assert.equal(asked.messages.length, 0);`;
  expect((await play(body, { part: KV })).failure).toBe(null);
});

test('a solution that makes no progress fails, even if the scenario catches errors', async ({ onTestFinished }) => {
  const runner = await runnerOf(folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`) }), [RAFT_ENTRY]);
  onTestFinished(() => runner.close());
  expect(await play('$.crash($.servers[0]);\nawait $.leader().catch(() => {});', { runner })).toMatchObject({
    status: 'failed',
    failure: { kind: 'liveness', scenario: { line: 4 } },
  });
});

test.for([
  [undefined, 'answer'],
  [true, undefined],
])('with isHidden %s, a later command finds the explanation %s', async ([isHidden, expected]) => {
  const submission = await findSubmission(withRaft()).load([RAFT_ENTRY]);
  const plannedRun = { test: scenarioTest({ name: 'raft/log/mine', options: {}, isHidden }) };
  const subject = { plannedRun, run: { digest: 'abc' } };
  new KeptExplanations(submission, true).set(subject, 'topic', 'answer');
  expect(new KeptExplanations(submission, true).get(subject, 'topic')).toBe(expected);
});

test('Math.random and Date follow from the seed', async () => {
  const body = 'await $.sleep(Math.random() * 500); await $.sleep((Date.now() + Number(new Date())) % 97);';
  const times = [];
  for (const seed of [1, 1, 2]) times.push((await play(body, { seed })).virtualMs);
  expect(times[1]).toBe(times[0]);
  expect(times[2]).not.toBe(times[0]);
});

test.for([
  ['scenario(;', 'Unexpected'],
  ["import 'node:fs';", "cannot import 'node:fs'"],
  ["import './absent.ts';", 'Could not resolve'],
  ["scenario('2B/mine', async () => {});", 'a part in words'],
  ["scenario('rsm/mine', async () => {});", "no scenarios for 'rsm'"],
  ["scenario('kvsrv/lock/mine', async () => {});", "no scenarios for 'kvsrv/lock'"],
  ["Promise.reject(new Error('late'));", 'late'],
  ["scenario('raft/log/My Test', async () => {});", 'small letters'],
  ["scenario('raft/log/mine', { servers: 100 }, async () => {});", 'from 3 to 9'],
  ["scenario('raft/snapshots/mine', { maxRaftState: 100 }, async () => {});", "no option 'maxRaftState'"],
  ["scenario('raft/log/mine', { minimum: { comits: 1 } }, async () => {});", "no option 'comits'"],
  ['const port = Math.random(); console.log(port);', 'outside of a test'],
  ['while (true) {}', 'without letting time pass'],
])('a file with %s does not load', async ([text, words]) => {
  expect(await compile(IMPORTS + text)).toMatchObject({ message: expect.stringContaining(words), at: { line: 2 } });
});

test.for([
  ['$.drop({ from: await $.leader() });', 'drops messages from server'],
  ["const c = $.clerk(); $.drop({ to: c }); await $.completes(c.get('x'), 500);", 'drops messages to clerk 0', KV],
  ['$.hold({ from: $.worker() }); $.worker();', 'holds messages from worker', 'mapreduce'],
  ['$.partition([$.servers[0]]);', 'is cut off', 'raft/election'],
  ['$.partition([$.clerk()]);', 'is cut off', 'kvsrv'],
  ['$.partition($.groups[0].servers);', 'are cut off', 'shardkv'],
])('a condition that stays false after its faults gives correct code no verdict: %s', async ([body, words, part]) => {
  expect(await play(`${body} await $.until(() => false, 1000);`, { part })).toMatchObject({
    status: 'inconclusive',
    failure: { message: expect.stringContaining(words), actual: expect.stringContaining('the servers worked') },
  });
});
