import { describe, expect, test } from 'vitest';
import { labRecordsIn } from '../../../src/scenarios/own-lab/record.ts';
import { labText, specifiedLabs } from '../../specified-labs.ts';
import { compile } from '../../user-scenarios.ts';

const play = specifiedLabs();

test.for([
  ['bank', "'strict-serializability'", "'strict-serializable'", "cannot demand the level 'strict-serializable'"],
  ['bank', "'strict-serializability'", "'fork-consistency'", "cannot demand the level 'fork-consistency'"],
  ['bank', "level: 'strict-serializability',", '', "model lacks the key 'level'"],
  ['bank', "begin: () => [{ op: 'begin' }],", '', "model.accesses lacks the key 'begin'"],
  ['locks', "mayWait: ['acquire']", "mayWait: ['lock']", "no method of the clerk 'lock'"],
  ['locks', 'initial: null,', '', "model lacks the key 'initial'"],
  ['gossip', "reads: KEYS.map((key) => ['get', key]),", '', "model lacks the key 'reads'"],
  ['gossip', 'durable: {', 'convergence: {', "already has the rule 'convergence'"],
  ['gossip', 'durable: {', 'durable: { isMinor: true,', 'is minor, but has a final check'],
])('a definition is refused: %s, %s → %s', async ([lab, find, replace, message]) => {
  expect((await compile(labText(lab, [find, replace]))).message).toContain(message);
});

test.for([
  ['locks', /^$/, 'linearizability'],
  ['gossip', /^$/, 'causal-consistency'],
  ['gossip', / {4}level:.*? {4}},\n/s, 'convergence'],
  ['gossip', / {4}level:.*?1000,\n/s, 'durable'],
  ['bank', / {4}level:.*? {4}},\n/s, 'every-call-returns'],
])('the added tests claim what they check: %s without %s', async ([lab, cut, rule]) => {
  const file = await compile(labText(lab).replace(cut, ''));
  const [{ tests, contract }] = labRecordsIn([
    { ...file, scenarios: file.scenarios.map((each) => ({ ...each, points: 1 })) },
  ]);
  expect(tests[0].all.map(({ property }) => property.id)).toEqual([`${lab}.${rule}`, `${lab}.${rule}`]);
  expect(contract.rules.some(({ id }) => id === `${lab}.linearizability`)).toBe(rule === 'linearizability');
});

test.for([
  ['locks', "mayWait: ['acquire'],", '', 'model.steps.acquire has no outcome'],
  ['locks', 'yield random.int(0, 200);', 'for (;;) yield 0;', 'has not ended after 200 steps'],
  ['locks', 'yield random.int(0, 200);', 'yield -1;', 'a pause of up to'],
  ['bag', 'initial: [],', 'initial: [], onlyAppends: true,', 'the model has onlyAppends, but'],
  ['bank', "[{ op: 'begin' }]", "[{ op: 'start' }]", "{ op: 'begin', 'commit' or 'abort' }"],
  [
    'bank',
    'put: (_, key, value) => [',
    'put: (_, key, value) => _ === undefined ? [] : [',
    'other writes with a result',
  ],
  ['bank', 'commit: (isCommitted) => [', 'commit: (isCommitted) => !isCommitted ? [] : [', 'only with a result'],
  ['bank', 'commit: (isCommitted) => [', 'commit: (isCommitted) => isCommitted.valueOf() && [', 'TypeError'],
  ['bank', "'strict-serializability'", "'linearizability'", 'linearizability cannot judge begin()'],
])('a mistake in a model gives no verdict: %s, %s → %s', async ([lab, find, replace, message]) => {
  const { status, failure } = await play(lab, { body: 'await cluster.work();', change: [find, replace] });
  expect([status, failure?.message]).toEqual(['inconclusive', expect.stringContaining(message)]);
});

describe('a call that the model keeps waiting', () => {
  const HELD = `const [a, b, c] = [cluster.clerk(), cluster.clerk(), cluster.clerk()];
    await a.acquire('l', 'a');
    const waiting = b.acquire('l', 'b');`;

  test.for([
    ['has no time limit', "await cluster.sleep(59_950); await a.release('l', 'a'); await waiting;"],
    ['may outlast the test', 'ok(!(await cluster.completes(waiting, 70_000)));'],
    [
      'may wait for a paused clerk that does not know of its lock',
      `const replies = cluster.hold({ kind: 'reply', to: b });
      await a.release('l', 'a');
      await cluster.sleep(1000);
      cluster.pause(b);
      replies.release();
      ok(!(await cluster.completes(c.acquire('l', 'c'), 100_000)));
      cluster.resume(b);
      await waiting;`,
    ],
  ])('%s', async ([, body]) => {
    expect((await play('locks', { body: HELD + body })).failure).toBeNull();
  });

  test('must not return early', async () => {
    const { failure } = await play('locks', {
      body: `${HELD}await waiting;`,
      bug: ['if (name in holders) return WAIT;', ''],
    });
    expect(failure.message).toBe('acquire() returned although it had to wait');
  });

  test('must return once the lock is free, although it might be waiting for another waiter', async () => {
    const body = `${HELD}await Promise.all([a.release('l', 'a'), waiting, c.acquire('l', 'c')]);`;
    const { status, failure } = await play('locks', { body, bug: ['delete holders[name]', ';'] });
    expect([status, failure.rule]).toEqual(['failed', 'locks.every-call-returns']);
  });

  test('does not keep work() from ending', async () => {
    const change = ['random.int(0, 1) === 0', 'true'] as const;
    const body =
      'await cluster.work(); deepEqual(cluster.history().map(({ result }) => result), Array(3).fill(undefined));';
    expect((await play('bag', { body, change })).failure).toBeNull();
  });
});

describe('several outcomes', () => {
  test('are all named after a wrong result', async () => {
    const body = "const clerk = cluster.clerk(); await clerk.put('a'); await clerk.put('b'); await clerk.take();";
    const { failure } = await play('bag', { body, bug: ['items.pop()', "'c'"] });
    expect(failure.expected).toBe('"a" or "b"');
  });

  test.for([
    ['', 'passed'],
    ["isUnknown: (result) => result === 'timeout',", 'failed'],
  ])('a call may take effect after an unknown result, without %j', async ([cut, status]) => {
    const body = `const requests = cluster.drop({ kind: 'request' });
      deepEqual(await cluster.clerk().put('a'), 'timeout');
      requests.deliver();
      deepEqual(await cluster.clerk().take(), 'a');`;
    expect((await play('bag', { body, change: [cut, ''] })).status).toBe(status);
  });
});

describe('a level', () => {
  const SKEW = `const [a, b] = [cluster.clerk(), cluster.clerk()];
    for (const clerk of [a, b]) { await clerk.begin(); await clerk.get('x'); await clerk.get('y'); }
    await a.put('x', 'a'); await b.put('y', 'b'); await a.commit(); await b.commit();`;
  const SNAPSHOTS = ['Object.keys(reads).every', 'Object.keys(writes).every'] as const;

  test('shows its anomaly as labs check does', async () => {
    const { failure } = await play('bank', { body: SKEW, bug: SNAPSHOTS });
    expect([failure.rule, failure.message, failure.actual]).toMatchInlineSnapshot(`
      [
        "bank.strict-serializability",
        "the clerks’ results violate strict-serializability (G2-item)",
        "these form a cycle: T1 = {read x → null, read y → null, write x "a"} by clerk 0 [0, 15.377]; T2 = {read x → null, read y → null, write y "b"} by clerk 1 [6.3, 18.231]. T1 comes before T2, because T1 read y before any write, and T2 wrote "b"; T2 comes before T1, because T2 read x before any write, and T1 wrote "a"
      witness, with times in ms:
      {read x → null, read y → null, write x "a"} by clerk 0 [0, 15.377]
      {read x → null, read y → null, write y "b"} by clerk 1 [6.3, 18.231]",
      ]
    `);
  });

  test('allows what only a stronger one forbids', async () => {
    const change = ["'strict-serializability'", "'snapshot-isolation'"] as const;
    expect((await play('bank', { body: SKEW, bug: SNAPSHOTS, change })).failure).toBeNull();
  });

  test('lets a clerk read the writes of a commit that has not returned', async () => {
    const body = `const [a, b] = [cluster.clerk(), cluster.clerk()];
      await a.begin(); await a.put('x', 'a');
      cluster.drop({ kind: 'reply', to: a });
      await cluster.completes(a.commit(), 1000);
      await b.begin(); deepEqual(await b.get('x'), 'a'); ok(await b.commit());`;
    expect((await play('bank', { body })).failure).toBeNull();
  });

  test.for(['({})', '[]', '[{}]'])('blames the student for a read of %s', async (value) => {
    const body = "const clerk = cluster.clerk(); await clerk.put('x', 'a'); await clerk.get('x');";
    const { status, failure } = await play('gossip', { body, bug: ['versions[key]?.value ?? null', value] });
    expect([status, failure.message]).toEqual(['failed', expect.stringContaining('(phantom)')]);
  });
});

describe('finalCheck()', () => {
  const FAULTS = `const [first, second, third] = cluster.nodes.server;
    const clerk = cluster.clerk();
    cluster.partition([first, clerk]);
    await clerk.put('x', 'a');
    cluster.crash(second);
    cluster.crashAfter(third, 'send');
    cluster.pause(first);
    const pending = clerk.get('y');
    await cluster.finalCheck();
    await pending;`;

  test('ends all faults, and lets the test go on', async () => {
    const { failure } = await play('gossip', { body: `${FAULTS}ok(false, 'the end');` });
    expect([failure.rule, failure.message]).toEqual(['gossip.tests-pass', 'the test’s assertion fails: “the end”']);
  });

  test('shows two reads that differ', async () => {
    const { failure } = await play('gossip', { body: FAULTS, bug: ['at !== env.me', 'false'] });
    expect([failure.rule, failure.message, failure.actual]).toMatchInlineSnapshot(`
      [
        "gossip.convergence",
        "clerk 1 and clerk 0 still read different values after the faults have ended",
        "clerk 1 called get("x"), which returned nothing (undefined or null)
      clerk 0 called get("x"), which returned "a"
      the first result lacks "a"",
      ]
    `);
  });

  test('blames the rule of a final check, at its line', async () => {
    const change = ["level: 'causal-consistency'", "level: 'monotonic-writes'"] as const;
    const { failure } = await play('gossip', { body: FAULTS, change, bug: ['versions[key]?.value ?? null', 'null'] });
    expect([failure.rule, failure.message]).toEqual(['gossip.durable', 'the final check fails: “a key has no value”']);
    expect(failure.scenario.text).toContain('assert.notEqual');
  });
});

describe('work()', () => {
  test('makes the draws of given clerks, through faults that last longer than a call may take', async () => {
    const body = `const clerks = [cluster.clerk(), cluster.clerk()];
      const done = cluster.work({ clerks, draws: 4 });
      await cluster.sleep(100);
      const lost = cluster.drop({});
      await cluster.sleep(59_890);
      lost.stop();
      await done;
      deepEqual(cluster.history().filter(({ returnedAtMs }) => returnedAtMs).length, 16);`;
    expect((await play('locks', { body })).failure).toBeNull();
  });

  test('may take longer than a single call', async () => {
    const change = ['random.int(0, 200)', '10_000'] as const;
    expect((await play('locks', { body: 'await cluster.work();', change })).failure).toBeNull();
  });

  test.for([
    ['const clerk = cluster.clerk(); await cluster.work({ clerks: [clerk, clerk] });', 'is still busy'],
    ['await cluster.work({ clerks: cluster.nodes.server });', 'expected a clerk'],
    ['await cluster.work({ draws: 0 });', "a whole number from 1 to 1000 for 'draws'"],
    ['await cluster.crashAtEachEffect(cluster.nodes.server, () => {});', 'returns no promise'],
  ])('refuses %s', async ([body, message]) => {
    expect((await play('locks', { body })).failure.message).toContain(message);
  });
});

describe('crashAtEachEffect()', () => {
  const body = `const clerk = cluster.clerk();
    await cluster.crashAtEachEffect(cluster.nodes.server, async (round) => {
      await clerk.put('item ' + round);
      await clerk.take();
    }, { downMs: 50 });`;

  test('crashes a server after each save and each reply', async () => {
    const { failure, faults } = await play('bag', { body });
    const points = faults.flatMap(({ fault }) => (fault.kind === 'crash-point' ? `${fault.after} ${fault.skip}` : []));
    expect([failure, points.sort()]).toEqual([null, ['persist 0', 'persist 1', 'reply 0', 'reply 1']]);
    expect(faults.filter(({ fault }) => fault.kind === 'restart')).toHaveLength(4);
  });

  test('catches a server that saves an operation apart from its result', async () => {
    const bug = ['results[id] = result ?? null;', 'save(); results[id] = result ?? null;', 'calls.ts'] as const;
    expect((await play('bag', { body, bug })).status).toBe('failed');
  });
});
