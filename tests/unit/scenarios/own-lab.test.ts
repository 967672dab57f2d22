import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { TypeScriptSubmission } from '../../../src/languages/typescript/build/typescript-submission.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { entryOf } from '../../../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { compile } from '../../user-scenarios.ts';

const FOLDER = packagePath('tests', 'fixtures', 'register-lab');
const LAB = readFileSync(`${FOLDER}/lab.ts`, 'utf8');
const lineOf = (text) => LAB.slice(0, LAB.indexOf(text)).split('\n').length;

function changed([find, replace] = ['', '']) {
  expect(LAB).toContain(find);
  return LAB.replace(find, replace);
}

const runners = new Map();
afterAll(() => Promise.all([...runners.values()].map((runner) => runner.close())));

async function runnerOf(lab, bug) {
  const patches = bug ? [{ file: 'register.ts', find: bug[0], replace: bug[1] }] : [];
  const submission = await new TypeScriptSubmission(`${FOLDER}/solution`, {}).load([entryOf(lab)], { patches });
  return new TestRunner({ submission, limits: { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 }, consoleFd: undefined });
}

/** Plays an added test, or else a test with this body. */
async function play({ name = 'mine', body = '', options = '{}', change, bug, seed = 1, isSolved = true, variation }) {
  const text = `${changed(change)}lab.test('agree/mine', ${options}, async (cluster) => {\n${body}\n});`;
  const { script, scenarios, lab } = await compile(text);
  if (!runners.has(bug)) runners.set(bug, await runnerOf(lab, bug));
  const scenario = {
    ...scenarios.find((each) => each.name === `register/agree/${name}`),
    script: { ...script, isSolved },
    lab,
    points: 1,
  };
  return (await runners.get(bug).grade({ test: scenarioTest(scenario), seed, variation })).run;
}

describe('a mistake in a definition names its line', () => {
  test.for([
    ["title: 'Write-once registers',", '', "the lab lacks the key 'title'", 'export const lab'],
    [
      'count: 3',
      'count: 30',
      "nodes.acceptor: expected a whole number from 1 to 9 for 'count', but got 30",
      'count: 3',
    ],
    ['isPerKey', 'perKey', "model: there is no option 'perKey'", 'isPerKey'],
    ["methods: ['propose']", "methods: ['propose', 'read']", "model.steps lacks the key 'read'", 'steps:'],
    ['initial: null', 'initial: new Map()', 'only JSON in the initial state, but got [Map]', 'initial:'],
    ["crash: ['acceptor']", "crash: ['server']", "the lab has no kind of node 'server'", 'crash:'],
    [", methods: ['state']", '', 'no node shows its state', 'invariant'],
  ])('%s → %s', async ([find, replace, message, place]) => {
    const problem = await compile(changed([find, replace]));
    expect(problem.message).toContain(message);
    expect(problem.at.line).toBe(lineOf(place));
  });

  test('also in a constant that the definition uses', async () => {
    const problem = await compile(`import { defineLab } from 'labs/lab';
      const server = {
        make: 'makeServer',
        count: 0,
      };
      const common = { nodes: { server } };
      defineLab({ name: 'a', title: 'A', ...common, parts: { one: { title: 'One' } } });`);
    expect(problem.at.line).toBe(4);
  });

  test.for([
    ["'agre/x', {}", "the lab has no part 'agre'"],
    ["'x', {}", "a part and a name, such as 'agree/my-test'"],
    ["'agree/every-point', {}", "the lab already has a test 'agree/every-point'"],
    ["'agree/x', { rule: 'nothing' }", "the lab has no rule 'nothing'"],
    ["'agree/x', { counts: { server: 5 } }", "counts: there is no option 'server'"],
  ])('test(%s)', async ([args, message]) => {
    const problem = await compile(`${LAB}lab.test(${args}, async () => {});`);
    expect(problem.message).toContain(message);
    expect(problem.at.line).toBe(LAB.split('\n').length);
  });
});

describe('a mistake in a model or an invariant gives no verdict', () => {
  test.for([
    ['state ?? value, result', 'state.length, result', 'TypeError', 'steps:'],
    ['({ state: state ?? value, result: state ?? value })', 'value', '{ state, result }', 'steps:'],
    ["['propose', random", "['prepose', random", "no method of the clerk 'prepose'", 'draw:'],
    ['if (state === undefined) continue;', '', 'TypeError', 'assert.ok'],
    ['for (const [at', 'const own = { n: 5 }; [...own.n]; for (const [at', ': own.n is not iterable', 'for (const [at'],
    ['for (const [at', 'return true; for (const [at', 'returns true', 'invariant'],
    ['state ?? value, result', 'Math.random() < 2 ? state ?? value : 0, result', 'uses Math.random', 'steps:'],
    ['for (const [at', 'Date.now(); for (const [at', 'uses the clock', 'for (const [at'],
    ['for (const [at', 'try { new Date(); } catch {} for (const [at', 'uses the clock', 'for (const [at'],
  ])('%s → %s', async ([find, replace, message, place]) => {
    const { status, failure } = await play({ name: 'random-faults', change: [find, replace] });
    expect(failure.message).toContain(message);
    expect([status, failure.cause, failure.scenario.line]).toEqual(['inconclusive', 'broken-scenario', lineOf(place)]);
  });
});

test('a test may use Math.random and the clock between the checks of its invariants', async () => {
  expect(
    (
      await play({
        body: "await cluster.sleep(1); await cluster.clerk().propose('a', String(Math.random() + Date.now()));",
      })
    ).failure,
  ).toBeNull();
});

describe('a lab’s own test', () => {
  test('calls nodes and clerks, also with other counts', async () => {
    const body = `const [first, ...rest] = cluster.nodes.acceptor;
      assert.equal(rest.length, 4);
      cluster.crash(rest[0], rest[1]);
      assert.equal(await cluster.clerk().propose('a', 'x'), 'x');
      assert.deepEqual(await first.state(), { promised: 1000 });`;
    expect(await play({ body, options: '{ counts: { acceptor: 5 } }' })).toMatchObject({
      status: 'passed',
      commits: 1,
    });
  });

  test.for([
    ["assert.equal(await cluster.clerk().propose('a', 'x'), 'y');", '{}', 'tests-pass'],
    ["assert.equal(await cluster.clerk().propose('a', 'x'), 1);", '{}', 'tests-pass'],
    ['await cluster.until(() => false);', "{ rule: 'promises-last' }", 'promises-last'],
    ["cluster.crash(...cluster.nodes.acceptor); await cluster.clerk().propose('a', 'x');", '{}', 'every-call-returns'],
  ])('fails with its rule: %s', async ([body, options, rule]) => {
    const { status, failure } = await play({ body, options });
    expect([status, failure.rule]).toEqual(['failed', `register.${rule}`]);
  });

  test.for([
    'await cluster.until(() => false);',
    'cluster.lader();',
    'setTimeout(() => {});',
    'for (;;);',
    "lab.test('agree/inner', async () => {});",
    'await cluster.until(() => assert.fail());',
  ])('is not called a scenario: %s', async (body) => {
    const { message, hint, property, statement } = (await play({ body })).failure;
    expect([message, hint, property, statement].join('\n')).not.toContain('scenario');
  });

  test('can pause a clerk for longer than a call may take', async () => {
    const body = `const slow = cluster.clerk();
      const late = slow.propose('a', 'x');
      cluster.pause(slow);
      await cluster.clerk().propose('a', 'y');
      await cluster.sleep(70_000);
      cluster.resume(slow);
      assert.equal(await late, 'y');`;
    expect((await play({ body })).failure).toBeNull();
  });

  test('quotes the words of an assertion as its author’s', async () => {
    const { failure } = await play({ body: "assert.fail('two leaders');" });
    expect(failure.message).toBe('the test’s assertion fails: “two leaders”');
  });

  test.for([
    ['assert.ok(1 > 2)', '', ''],
    ['assert.ok([].at(0))', '', ''],
    ['assert.ok([].length)', 'true', '0'],
    ['assert.equal([].at(0), true)', 'true', 'undefined'],
    ['assert.deepEqual(false, true)', 'true', 'false'],
  ])('shows the values of %s only if they tell something', async ([body, expected, actual]) => {
    expect((await play({ body })).failure).toMatchObject({ expected, actual });
  });

  test.for([
    ['{}', 'passed'],
    ["{ rule: 'promises-last' }", 'failed'],
  ])('is failed by a minor invariant only if it names that rule: %s', async ([options, status]) => {
    const change = ['invariant({ acceptor }) {', 'isMinor: true, invariant({ acceptor }) { assert.fail();'];
    expect((await play({ body: 'await cluster.sleep(1);', options, change })).status).toBe(status);
  });

  test('has no verdict if it is about an invariant that has seen no state', async () => {
    const { status, failure } = await play({ options: "{ rule: 'promises-last', counts: { acceptor: 0 } }" });
    expect([status, failure.message]).toEqual(['inconclusive', expect.stringContaining('no node has shown a state')]);
  });

  test('says which result the model allows', async () => {
    const body = "await cluster.clerk().propose('a', 'x'); await cluster.clerk().propose('a', 'y');";
    const { failure } = await play({ body, bug: ['latest?.accepted ? latest.value : own', 'own'] });
    expect(failure).toMatchObject({ rule: 'register.linearizability', expected: '"x"' });
    expect(failure.actual).toContain('clerk 1 called propose("a","y"), which returned "y"');
  });
});

describe('a student’s bad value', () => {
  const STATE = '({ promised: slots.a?.promised ?? 0 })';
  const READ = 'state.promised >=';
  const ask = 'const state = await cluster.nodes.acceptor[0].state(); await cluster.sleep(1);';
  const bugs = new Map();
  const giving = (value) => bugs.get(value) ?? bugs.set(value, [STATE, value]).get(value);

  test.for([
    ['{}', 'state() must return the state, but returns undefined'],
    ['({ promised: 0, seen: [new Set([1])] })', 'the result of state() is not JSON: seen[0] is a Set'],
    ['new Map()', 'the result of state() is not JSON: the whole value is a Map'],
  ])('fails where it leaves the node: %s', async ([value, message]) => {
    const { status, failure } = await play({ body: ask, bug: giving(value) });
    expect([status, failure.message]).toEqual(['crashed', expect.stringContaining(message)]);
  });

  test('fails as the result of a method that waits', async () => {
    const bug = ['latest?.accepted ? latest.value : own', 'own; return new Set()'];
    const { status, failure } = await play({ body: "await cluster.clerk().propose('a', 'x');", bug });
    expect([status, failure.message]).toEqual(['crashed', expect.stringContaining('propose() is not JSON')]);
  });

  const HOLES = '({ promised: 0, none: null, list: [null] })';
  test.for([
    ['null', READ, 'nothing (undefined or null)'],
    [HOLES, 'state.none.length >=', 'a result whose none is null'],
    [HOLES, 'state.locked.includes(1) >=', 'a result without locked'],
    [HOLES, '[...state.locked] >=', 'a result without locked'],
    [HOLES, 'Object.keys(state.none) >=', 'a result whose none is null'],
    [HOLES, 'state.list.map(({ id }) => id) >=', 'a result whose list[0] is null'],
    [HOLES, '(({ locked, promised }) => promised + locked.length)(state) >=', 'a result without locked'],
  ])('fails if an invariant trips over it: %s, %s', async ([value, read, words]) => {
    const { status, failure } = await play({ body: ask, bug: giving(value), change: [READ, read] });
    expect([status, failure.rule, failure.scenario.line]).toEqual(['failed', 'register.complete-values', lineOf(READ)]);
    expect(failure.message).toBe(`state() of acceptor 0 returned ${words}, which the lab cannot read`);
  });

  test.for([
    ['null', 'await cluster.clerk().propose("a", "x"); state.promised;', 'failed'],
    ['null', 'const { promised } = state;', 'failed'],
    [HOLES, 'const { none } = state; await cluster.sleep(1); none.length;', 'failed'],
    [HOLES, 'const own = {}; if (state.none === null) own.list.length;', 'inconclusive'],
    [HOLES, 'if (!state.locked) cluster.nodes.acceptor[7].name;', 'inconclusive'],
    [HOLES, 'if (state.none === null) misspelled();', 'inconclusive'],
    [HOLES, 'state.locked; state.promised.includes(1);', 'inconclusive'],
    [HOLES, 'assert.deepEqual(structuredClone(state), { promised: 0, none: null, list: [null] });', 'passed'],
  ])('is told from a test’s own mistake: %s, %s', async ([value, body, status]) => {
    const change = ['if (state === undefined) continue;', 'continue;'];
    expect((await play({ body: ask + body, bug: giving(value), change })).status).toBe(status);
  });

  test.for([
    ['an invariant', { body: ask, change: [READ, 'state.none.length >='] }],
    ['a test', { body: `${ask}state.none.length;` }],
  ])('is not blamed if %s of a lab without a solution trips over it', async ([, lab]) => {
    const { status, failure } = await play({ ...lab, bug: giving(HOLES), isSolved: false });
    expect([status, failure.cause]).toEqual(['inconclusive', 'broken-scenario']);
  });

  test('is not blamed for the state of a node that is down', async () => {
    const change = ['if (state === undefined) continue;', 'if (state.locked) continue;'];
    expect((await play({ body: ask, change })).failure.cause).toBe('broken-scenario');
  });
});

test('verbs accept an empty list', async () => {
  const body = `for (const verb of ['crash', 'restart', 'pause', 'resume']) cluster[verb](...[]);
    cluster.partition([]);
    cluster.partition([], cluster.nodes.acceptor.slice(2));
    cluster.changeLinks({ latencyMs: [1, 2] }, [], []);
    cluster.drop({ from: [] });
    await cluster.clerk().propose('a', 'x');`;
  expect((await play({ body })).failure).toBeNull();
});

test('a failure names only the changes of links that the test has made', async () => {
  const { failure } = await play({ body: 'cluster.changeLinks({ latencyMs: [1, 2] }); assert.fail();' });
  expect(worded(failure).faults).toBe('messages between acceptor 0, acceptor 1, acceptor 2 are delayed');
});

test('a failure does not say that a partition cuts the links within a side', async () => {
  const { failure } = await play({ body: 'cluster.partition([cluster.nodes.acceptor[0]]); assert.fail();' });
  expect(worded(failure).faults).toBe('messages on some links between acceptor 0, acceptor 1, acceptor 2 are lost');
});

test('a wrong onlyAppends is the lab’s mistake, also with correct code', async () => {
  const { status, failure } = await play({
    name: 'random-faults',
    change: ['isPerKey', 'onlyAppends: true, isPerKey'],
  });
  expect([status, failure.message]).toEqual([
    'inconclusive',
    expect.stringContaining('the model has onlyAppends, but'),
  ]);
});

describe.for(['random-faults', 'every-point'])('the added test %s', (name) => {
  test('passes the solution', async () => {
    expect((await play({ name })).failure).toBeNull();
  });

  test.for([
    ['if (ballot < slot.promised) return { ok: false, ...slot };', '', 'promises-last'],
    ["persister.readState() || '{}'", "'{}'", 'promises-last'],
    ['2 * granted.push(reply) > acceptor.length', 'granted.push(reply)', 'linearizability'],
    ['setTimeout(() => resolve(undefined), 300);', '', 'every-call-returns'],
  ])('catches %s → %s', async ([find, replace, rule]) => {
    const { status, courseStatus = status, failure } = await play({ name, bug: [find, replace] });
    expect([status, courseStatus, failure.rule]).toEqual(['failed', 'failed', `register.${rule}`]);
  });
});

test('random faults leave the time for recovery before and after each crash', async () => {
  const change = ["crash: ['acceptor']", "crash: ['acceptor'], recoveryMs: 5000"];
  const runs = [];
  for (let seed = 1; seed <= 6; seed++) {
    const { faults } = await play({ name: 'random-faults', change, seed, variation: { surveys: true } });
    runs.push(
      [/^crash/, /^(?!crash|restart)/].map((kinds) =>
        faults.filter(({ fault }) => kinds.test(fault.kind)).map(({ atMs }) => atMs),
      ),
    );
  }
  expect(runs.some(([crashes, others]) => others.at(-1) > crashes[0])).toBe(true);
  const gaps = runs.flatMap(([crashes, others]) =>
    crashes.flatMap((at) => others.map((other) => Math.abs(other - at))),
  );
  expect(Math.min(...gaps)).toBeGreaterThan(4999);
});

test('random faults stop no more nodes for good than the lab allows, and demand progress without them', async () => {
  const change = ["crash: ['acceptor']", "stayDown: { acceptor: 'minority' }"];
  const { failure, faults } = await play({ name: 'random-faults', change, seed: 1, variation: { surveys: true } });
  expect([failure, faults.map(({ fault }) => fault.kind).filter((kind) => /crash|restart/.test(kind))]).toEqual([
    null,
    ['crash'],
  ]);
});

test('an invariant may change the states that it gets', async () => {
  const change = ['promised[at] = state.promised;', 'promised[at] = state.promised; state.promised = -1;'];
  expect((await play({ body: 'await cluster.work();', change })).failure).toBeNull();
});

test('the added tests pass a solution that polls', async () => {
  const change = ["crash: ['acceptor']", "crash: ['acceptor'], recoveryMs: 45000"];
  const bug = ['const save =', 'setInterval(() => {}, 1); const save ='];
  expect((await play({ name: 'every-point', change, bug })).failure).toBeNull();
});

test('a record tells the clerks of a lab from its servers', async () => {
  const { script, scenarios, lab } = await compile(
    `${LAB}lab.test('agree/mine', async (cluster) => void (await cluster.clerk().propose('x', 'a')));`,
  );
  const runner = await runnerOf(lab);
  runners.set('recorded', runner);
  const mine = scenarioTest({ ...scenarios.find(({ name }) => name.endsWith('/mine')), script, lab });
  const { record } = (await runner.run({ test: mine, seed: 1 }, 'record')).observations;
  expect(record.nodes.map(({ kind }) => kind)).toEqual(['server', 'server', 'server', 'client']);
});
