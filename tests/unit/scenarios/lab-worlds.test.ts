import { describe, expect, test, vi } from 'vitest';
import { hostFor } from '../../../src/languages/hosts.ts';
import { TypeScriptSubmission } from '../../../src/languages/typescript/build/typescript-submission.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { Specification } from '../../../src/scenarios/own-lab/model/specification.ts';
import { labRecord } from '../../../src/scenarios/own-lab/record.ts';
import { playableTest } from '../../../src/scenarios/play/playable-test.ts';
import { runTest } from '../../../src/testkit/lab-test/run-test.ts';
import { folderWith } from '../../cli/labs.ts';
import { FOLDER, labText, prepare, specifiedLabs } from '../../specified-labs.ts';
import { LAB_TS, PUBLIC_FILES, STAFF_FILES, tally } from '../../tiny-lab.ts';
import { compile } from '../../user-scenarios.ts';

const play = specifiedLabs();
/** Without its short runs. */
const ONE_RUN = { name: 'random-faults', variation: { surveys: true } } as const;
const CRASHES = "crash: ['server']";
const MINORITY = "stayDown: { server: 'minority' }";

test.for([
  ['mutex', ["'fifo'", "'tcp'"], "expected 'fifo' for 'network'"],
  ['mutex', ['faults: {', 'faults: { duplicates: true,'], "a 'fifo' network has no duplicates"],
  ['mutex', [/invariant:.*/, ''], 'the lab has nothing to check under them'],
  ['gossip', [CRASHES, 'counts: { server: 5 }'], 'expected an array, each item a whole number from 1 to 9'],
  ['gossip', [CRASHES, 'counts: { node: [5] }'], "there is no option 'node'"],
  ['gossip', [CRASHES, "stayDown: { server: 'all' }"], "expected 'minority' or a whole number"],
  ['mutex', [/count: 3(.*)faults: \{/s, 'count: 1$1faults: { stayDown: { server: 1 },'], 'the only node must remain'],
  ['mutex', [/count: 3(.*)faults: \{/s, `count: 1$1faults: { ${MINORITY}, counts: { server: [2] },`], 'is no minority'],
] as const)('a wrong world of %s is refused: %s', async ([lab, change, message]) => {
  expect((await compile(labText(lab, change))).message).toContain(message);
});

test('nodes may stay down if only some runs have enough of them', async () => {
  const change = [/count: 3(.*)faults: \{/s, `count: 2$1faults: { ${MINORITY}, counts: { server: [3] },`] as const;
  expect((await compile(labText('mutex', change))).message).toBeUndefined();
});

describe('a lab without a model', () => {
  test('gets random faults and a search, if it asks for them', async () => {
    const { script, scenarios, lab } = await compile(labText('mutex'));
    const file = { script, scenarios: scenarios.map((each) => ({ ...each, points: 1 })) };
    const { tests, searches } = labRecord(lab, [file]);
    expect([...tests[0].all, ...searches].map(({ name, points, property }) => [name, points, property.id])).toEqual([
      ['mutex/main/random-faults', 1, 'mutex.alone'],
      ['mutex/main/search', 0, 'mutex.alone'],
    ]);
  });

  test('passes a solution that needs ordered channels', async () => {
    expect((await play('mutex', ONE_RUN)).failure).toBeNull();
  });

  test('catches a mistake that needs two requests at one time', async () => {
    const bug = [' || (time === own && peer < me)', ''] as const;
    expect((await play('mutex', { name: 'random-faults', bug })).failure.rule).toBe('mutex.alone');
  });

  test('fails by an assertion in its work', async () => {
    const change = ['await server.leave();', "assert.fail('no way out');"] as const;
    const { failure } = await play('mutex', { ...ONE_RUN, change });
    expect([failure.rule, failure.message]).toEqual(['mutex.tests-pass', 'the test’s assertion fails: “no way out”']);
  });

  test('cannot make the final checks in its work', async () => {
    const change = ['sleep }) {', 'sleep, finalCheck }) { await finalCheck();'] as const;
    const { failure } = await play('mutex', { ...ONE_RUN, change });
    expect(failure).toMatchObject({
      cause: 'broken-scenario',
      message: expect.stringContaining('is called in work()'),
    });
  });

  test('meets faults for a round after its work has returned', async () => {
    const change = ['await Promise.all(nodes.server.map(visit));', ''] as const;
    const { failure, faults } = await play('mutex', { ...ONE_RUN, change });
    expect(failure).toBeNull();
    expect(faults.at(-1).atMs).toBeGreaterThan(5000);
  });
});

test('heal() delivers what ordered channels have kept', async () => {
  const body = `const [first] = cluster.nodes.server;
    cluster.partition([first]);
    const entering = first.enter();
    ok(!(await cluster.completes(entering, 1000)));
    cluster.heal();
    await entering;`;
  expect((await play('mutex', { body })).failure).toBeNull();
});

test.for([
  ['a new state', 'mutex', 'const done = second.enter();'],
  ['a save of a server without a state', 'gossip', "cluster.clerk(); const done = cluster.clerk().put('x', 'a');"],
])('nextChange() waits for %s', async ([, lab, start]) => {
  const body = `const [first, second] = cluster.nodes.server;
    ok((await cluster.nextChange([], 10)) === undefined);
    ${start}
    ok((await cluster.nextChange(second)) === second);
    await done;`;
  expect((await play(lab, { body })).failure).toBeNull();
});

test('random runs have the numbers of nodes that the lab names', async () => {
  const change = ['faults: {', 'faults: { counts: { server: [2] },'] as const;
  const sizes = new Set();
  for (let seed = 1; sizes.size < 2 && seed < 10; seed++)
    sizes.add((await play('mutex', { ...ONE_RUN, change, seed })).peers);
  expect(sizes).toEqual(new Set([2, 3]));
});

test('a history is checked once, however often a test ends with it', async ({ onTestFinished }) => {
  const { test: own, entry } = await prepare('bank', { body: 'await cluster.work({ clerks: 1 });' });
  const submission = await new TypeScriptSubmission(`${FOLDER}/solution`, {}).load([entry]);
  const host = hostFor(readBundle(submission.bundleFiles.bank));
  onTestFinished(() => host.close());
  using checks = vi.spyOn(Specification.prototype, 'expect');
  const { failure } = await runTest(playableTest(own), { seed: 1, host });
  expect([failure, checks.mock.calls.length]).toEqual([null, 1]);
});

const planOf = (files, names, options = { search: true }) =>
  makePlan('test', names, { cwd: folderWith({ 'tally.ts': tally(), ...files }), ...options });

describe('--search', () => {
  const runsOf = (plan) => Object.fromEntries(plan.tests.map(({ test, runs }) => [test.id, runs.length]));
  const files = { ...PUBLIC_FILES, 'lab/lab.ts': LAB_TS.replace("'Crashes',", "'Crashes', faults: {},") };

  test('adds the search to a part with faults, and seeds to any other', () => {
    const plan = planOf(files, ['all']);
    expect([runsOf(plan), plan.notes]).toEqual([
      { 'adding/two-numbers': 6, 'crashes/restart': 1, 'crashes/random-faults': 1, 'crashes/search': 80 },
      [],
    ]);
  });

  test('says so if it adds nothing', () => {
    expect(planOf(files, ['crashes/restart']).notes).toEqual(['--search has no effect unless a whole part is tested']);
  });
});

test('a command warns if the solution cannot show the fields that the lab needs', () => {
  const { warnings } = planOf({ ...STAFF_FILES, 'lab/solution/tally.ts': 'export {' }, ['adding']).workspace.config;
  expect(warnings).toEqual([expect.stringContaining('missing or mistyped fields may go unnoticed')]);
});
