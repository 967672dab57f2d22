import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { TestRunner } from '../../../src/execution/test-runner.ts';
import { expectModel } from '../../../src/scenarios/own-lab/cluster.ts';
import { entryOf } from '../../../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { TypeScriptSubmission } from '../../../src/submission/typescript/typescript-submission.ts';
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
async function play({ name = 'mine', body = '', options = '{}', change, bug, seed = 1 }) {
  const text = `${changed(change)}lab.test('agree/mine', ${options}, async (cluster) => {\n${body}\n});`;
  const { script, scenarios, lab } = await compile(text);
  if (!runners.has(bug)) runners.set(bug, await runnerOf(lab, bug));
  const scenario = { ...scenarios.find((each) => each.name === `register/agree/${name}`), script, lab, points: 1 };
  return (await runners.get(bug).grade({ test: scenarioTest(scenario), seed })).run;
}

describe('a mistake in a definition names its line', () => {
  test.for([
    ["title: 'Write-once registers',", '', "the lab lacks the key 'title'"],
    ['count: 3', 'count: 30', "nodes.acceptor: expected a whole number from 1 to 9 for 'count', but got 30"],
    ['isPerKey', 'perKey', "model: there is no option 'perKey'"],
    ["methods: ['propose']", "methods: ['propose', 'read']", "model.steps lacks the key 'read'"],
    ['initial: null', 'initial: new Map()', 'only JSON in the initial state, but got [Map]'],
    ["crash: ['acceptor']", "crash: ['server']", "the lab has no kind of node 'server'"],
    [", methods: ['state']", '', 'no node shows its state'],
  ])('%s → %s', async ([find, replace, message]) => {
    const problem = await compile(changed([find, replace]));
    expect(problem.message).toContain(message);
    expect(problem.at.line).toBe(lineOf('export const lab'));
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
    ['({ state: state ?? value, result: state ?? value })', 'value', '{ state, result }', 'export const lab'],
    ["['propose', random", "['prepose', random", "no method of the clerk 'prepose'", 'export const lab'],
    ['if (state === undefined) continue;', '', 'TypeError', 'assert.ok'],
    ['for (const [at', 'return true; for (const [at', 'returns true', 'export const lab'],
  ])('%s → %s', async ([find, replace, message, place]) => {
    const { status, failure } = await play({ name: 'random-faults', change: [find, replace] });
    expect(failure.message).toContain(message);
    expect([status, failure.cause, failure.scenario.line]).toEqual(['inconclusive', 'broken-scenario', lineOf(place)]);
  });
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
    ['{}', 'passed'],
    ["{ rule: 'promises-last' }", 'failed'],
  ])('is failed by a minor invariant only if it names that rule: %s', async ([options, status]) => {
    const change = ['invariant({ acceptor }) {', 'isMinor: true, invariant({ acceptor }) { assert.fail();'];
    expect((await play({ body: 'await cluster.sleep(1);', options, change })).status).toBe(status);
  });

  test('says which result the model allows', async () => {
    const body = "await cluster.clerk().propose('a', 'x'); await cluster.clerk().propose('a', 'y');";
    const { failure } = await play({ body, bug: ['latest?.accepted ? latest.value : own', 'own'] });
    expect(failure).toMatchObject({ rule: 'register.linearizability', expected: '"x"' });
    expect(failure.actual).toContain('clerk 1 called propose("a","y"), which returned "y"');
  });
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
  const { faults } = await play({ name: 'random-faults', change, seed: 4 });
  const [crashes, others] = [/^crash/, /^(?!crash|restart)/].map((kinds) =>
    faults.filter(({ fault }) => kinds.test(fault.kind)).map(({ atMs }) => atMs),
  );
  expect(others.at(-1)).toBeGreaterThan(crashes[0]);
  expect(Math.min(...crashes.flatMap((crash) => others.map((other) => Math.abs(other - crash))))).toBeGreaterThan(4999);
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

test('a checker that runs out of steps blames no right result, and omits no allowed one without saying so', () => {
  const lab = { name: 'sum', title: 'A sum', nodes: {}, parts: {}, model: { initial: 0 } };
  const code = {
    step(before, { args }) {
      const sum = String(Number(before) + JSON.parse(args)[0]);
      return { state: sum, result: sum };
    },
  };
  const metadata = { event: 1, node: { id: 0, spec: { name: 'server' } } };
  const add = (amount, sum, returnAt) => {
    const input = { method: 'add', args: `[${amount}]` };
    return { clientId: `clerk ${amount}`, input, output: `${sum}`, callAt: 0, returnAt, metadata };
  };
  // The wrong result comes first, while the others are pending and may have taken effect in any order.
  const calls = [add(0, -1, 1), ...[1, 2, 4, 8, 16].map((amount) => add(amount, 2 * amount - 1, 1 + amount))];
  const kinds = new Set();
  for (let maxSteps = 1; maxSteps < 3_000; maxSteps *= 2) {
    try {
      expectModel(calls, lab, code, { maxSteps });
    } catch ({ details: { observation } }) {
      kinds.add(observation?.kind);
      if (observation?.kind !== 'wrong-result') continue;
      expect([observation.node, observation.allowed.at(-1)]).toEqual(['clerk 0', '…']);
    }
  }
  expect([...kinds]).toEqual([undefined, 'not-linearizable', 'wrong-result']);
});
