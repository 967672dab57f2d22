import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { TypeScriptSubmission } from '../../../src/languages/typescript/build/typescript-submission.ts';
import { allowedKinds } from '../../../src/round/selfcheck/allowed-kinds.ts';
import { DeclaredKinds } from '../../../src/round/selfcheck/declared-kinds.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { entryOf } from '../../../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { folderWith } from '../../cli/labs.ts';
import { checkProperty } from '../../property.ts';
import { compile } from '../../user-scenarios.ts';

test.for([
  ['state.id;', 'id', ['number']],
  ['const { id } = state;', 'id', ['number']],
  ['state[key];', 'id', undefined],
  ['interface State { values: Record<string, number> } state.values.id;', 'id', undefined],
  ['interface State { id: number }', 'id', ['number']],
  ['interface State { id?: number }', 'id', ['missing', 'null', 'number']],
  ['interface State { id: number | null }', 'id', ['null', 'number']],
  ['type Id = string | number; type State = { readonly id: Id };', 'id', ['number', 'string']],
  ["interface State { id: number | 'none' | [number, number] }", 'id', ['number', 'string', 'array']],
  ['interface State { id: unknown }', 'id', undefined],
  ['interface State<Id> { id: Id }', 'id', undefined],
  ['interface State { id: number } interface Node { state(): Partial<State> }', 'id', ['missing', 'null', 'number']],
  ['type Reply = { id: number } | { error: string };', 'id', ['missing', 'null', 'number']],
  ['type Reply = { id: number } | null;', 'id', ['number']],
  [
    'defineLab<{ node: { state(): { ids: (number | string)[] } } }>({});',
    'ids[]',
    ['missing', 'null', 'number', 'string'],
  ],
  ['interface Node { state: () => Promise<number | undefined> }', '', ['missing', 'null', 'number']],
  ['interface Node { state(): void }', '', undefined],
])('where the solution shows a number, %s allows for %j: %j', ([text, name, kinds]) => {
  const allowed = allowedKinds([{ 'node.state': { [name]: ['number'] } }], new DeclaredKinds([text]));
  expect(allowed['node.state']?.[name]).toEqual(kinds);
});

test('a field is optional if any solution leaves it out, and free if none shows it', () => {
  const surveys = [{ 'node.state': { a: ['number'], b: ['missing'] } }, { 'node.state': { a: ['missing'] } }];
  expect(allowedKinds(surveys, new DeclaredKinds(['state.a; state.b;']))).toEqual({
    'node.state': { a: ['missing', 'null', 'number'] },
  });
});

describe('a state that an invariant reads without throwing', () => {
  const LAB = `import { defineLab } from 'labs/lab';
    interface State { isLeader: boolean; ballot: { round: number }; log: { command: string }[]; leader: number | null; note?: string }
    const lab = defineLab<{ node: { state(): State } }>({
      name: 'leaders',
      title: 'Leaders',
      nodes: { node: { make: 'makeNode', count: 2, methods: ['state'] } },
      rules: { one: { sentence: 'one leads', invariant({ node }) {
        for (const state of node) [state?.isLeader, state?.ballot?.round, state?.log?.[0]?.command, state?.leader, state?.note];
      } } },
      parts: { main: { title: 'Main' } },
    });
    lab.test('main/waits', (cluster) => cluster.sleep(10));`;
  const SOLUTION = { isLeader: false, ballot: { round: 1 }, log: [{ command: 'a' }], leader: null, note: 'hello' };

  async function play(state, { fieldKinds, variation }) {
    const { script, scenarios, lab } = await compile(LAB);
    const folder = folderWith({
      'leaders.ts': `export const makeNode = () => (setInterval(() => {}, 1), { state: () => (${typeof state === 'string' ? state : JSON.stringify(state)}) });`,
    });
    const submission = await new TypeScriptSubmission(folder, {}).load([entryOf(lab)]);
    const runner = new TestRunner({
      submission,
      limits: { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 },
      consoleFd: undefined,
    });
    const scenario = { ...scenarios[0], script: { ...script, isSolved: true, fieldKinds }, lab, points: 1 };
    return runner
      .grade({ test: scenarioTest(scenario), seed: 1, variation })
      .then(({ run }) => run)
      .finally(() => runner.close());
  }

  let surveyed: object | undefined;
  async function judge(state) {
    surveyed ??= (await play(SOLUTION, { variation: { surveys: true } })).survey.fieldKinds;
    return play(state, { fieldKinds: allowedKinds([surveyed], new DeclaredKinds([LAB])) });
  }

  test('may lack what is optional, and have more', async () => {
    expect(
      (await judge({ isLeader: true, ballot: { round: 0, node: 1 }, log: [], leader: null, debug: 1 })).failure,
    ).toBeNull();
  });

  test('is told with the line that reads it', async () => {
    const { failure } = await judge({ ...SOLUTION, ballot: { number: 1 } });
    expect([failure.message, failure.scenario.line]).toEqual([
      'state() of node 0 returned a result without ballot.round, and the lab’s checks have never seen that value',
      8,
    ]);
  });

  test('must have a field that may be null', async () => {
    const { failure } = await judge({ ...SOLUTION, leader: undefined, leaderId: 1 });
    expect(failure.message).toContain('a result without leader,');
  });

  test('must keep its types after the first checks', async () => {
    const late = `({ ...${JSON.stringify(SOLUTION)}, isLeader: performance.now() > 4 ? 'yes' : performance.now() > 2 })`;
    expect((await judge(late)).failure?.rule).toBe('leaders.complete-values');
  });

  const PATHS = [['isLeader'], ['ballot'], ['ballot', 'round'], ['log'], ['log', 0, 'command']];
  const kindOf = (value) => (Array.isArray(value) ? 'array' : typeof value);
  checkProperty(
    'breaks complete-values if any field is misnamed, null or of another type',
    fc.asyncProperty(
      fc.constantFrom(...PATHS),
      fc.constantFrom(undefined, null, true, 7, 'text', [], {}),
      async (path, value) => {
        const state = structuredClone(SOLUTION);
        const parent = path.slice(0, -1).reduce((inner, key) => inner[key], state);
        const name = path.at(-1);
        fc.pre(value === null || kindOf(value) !== kindOf(parent[name]));
        Object.assign(parent, { [`my_${name}`]: parent[name], [name]: value });
        expect((await judge(state)).failure?.rule).toBe('leaders.complete-values');
      },
    ),
    10,
  );
});
