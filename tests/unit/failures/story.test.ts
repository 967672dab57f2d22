import { expect, test } from 'vitest';
import { onlyStores } from '../../../src/failures/excerpts/story-lines.ts';
import { describeStateChange } from '../../../src/failures/record/shown-states.ts';
import { differencesOf, idFieldsIn } from '../../../src/failures/record/state-differences.ts';
import { Program } from '../../../src/failures/source/program.ts';
import { stateStory } from '../../../src/failures/story/state-story.ts';
import { STATE_TOPIC } from '../../../src/sdk/programs/lab-node.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const slot = (index, isChosen = false) => ({ round: 1, index, isChosen, command: 'a long command' });
const texts = (letters) => [...letters].map((letter) => letter.repeat(14));
const counters = (...numbers) => numbers.map((number) => 1e14 + number);

test.each([
  ['slots are forgotten', [slot(1), slot(2), slot(3)], [slot(2), slot(3, true)], ['[index: 1]', '[index: 3].isChosen']],
  ['a gap is filled', [slot(1), slot(3)], [slot(1), slot(2), slot(3)], ['[index: 2]']],
  ['slots are reordered', [slot(1), slot(2)], [slot(2), slot(1)], ['']],
  ['a queue moves on', texts('abcd'), texts('cde'), ['[0]', '[1]', '[2]']],
  ['an item is inserted', texts('acde'), texts('abcde'), ['[1]']],
  ['an item is replaced', texts('abcd'), texts('axcd'), ['[1]']],
  ['counters grow', counters(0, 1, 2, 2), counters(1, 2, 2, 2), ['[0]', '[1]']],
])('if %s, only these items differ', (_, before, after, paths) => {
  expect(differencesOf(before, after, idFieldsIn([before, after])).map(({ path }) => path)).toEqual(paths);
});

test('an item that has left the front of a list is told as removed', () => {
  expect(describeStateChange(differencesOf({ queue: texts('abcd') }, { queue: texts('bcd') }, new Map()))).toBe(
    'queue[0] removed',
  );
});

test.each([
  ['an invariant', 'mistake', 'The latest changes of slots[index: 2]', [5, 3]],
  ['an assertion', 'consequence', 'The latest changes of state', [5, 4, 3]],
])('the story of %s', (_, role, title, events) => {
  const states = [
    [0, [slot(1)]],
    [1, [slot(1), slot(2)]],
    [0, [slot(1), slot(2, true)]],
    [0, [slot(1), slot(2, true), slot(3)]],
    [1, [slot(1), slot(2, true)]],
  ];
  const steps = states.map(([node], at) => ({
    event: at + 1,
    atMs: at,
    node,
    told: at < 2 ? 'boot' : 'timer',
    observes: [{ topic: STATE_TOPIC, value: at }],
  }));
  const nodes = [{ name: 'server 0' }, { name: 'server 1' }];
  const run = new RecordedRun({
    nodes,
    steps,
    messages: [],
    texts: states.map(([, slots]) => JSON.stringify({ slots })),
  });
  const story = stateStory(run, undefined, { event: 5, role, text: '' });
  expect([story.title, story.rows.map(({ event }) => event)]).toEqual([title, events]);
});

test.each([
  ['s.log[i] = e', true],
  ['if i < len(s.log) { s.log[i] = e } else { s.log = append(s.log, e) }', true],
  ['if e.Round > s.round { s.log[i] = e }', false],
  ['if s.isChosen(i) { return }; s.log[i] = e', false],
])('a function with %j only stores: %s', (body, isHelper) => {
  const { funcs } = new Program(new Map([['paxos.go', `package paxos\nfunc (s *S) store(i int, e E) { ${body} }`]]));
  expect(onlyStores(funcs.at(-1))).toBe(isHelper);
});
