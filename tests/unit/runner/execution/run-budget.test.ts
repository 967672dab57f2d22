import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RunHistory } from '../../../../src/runner/execution/run-history.ts';
import { isSearch } from '../../../../src/testkit/lab-test/lab-test.ts';
import { folderWith } from '../../../cli/labs.ts';
import { checkProperty } from '../../../property.ts';
import { nameOf, OURS, originals, PIPE, playAll, runWith } from './scheduled.ts';

const firsts = OURS.filter(({ test, seed }) => seed === 1 && !isSearch(test));
const [original] = originals();

const admitted = ({ results }) => results.flatMap(({ plannedRun, run }) => (run.skipReason ? [] : plannedRun));

test.each([1_000, 15_000, 1e8])(
  'code whose runs take %i events gets all runs, also beside a handout’s test',
  (work) => {
    const played = playAll([...OURS, original], PIPE, () => runWith('passed', work));
    expect(admitted(played).filter(({ test }) => !test.original)).toEqual(OURS);
  },
);

checkProperty(
  'the runs within the budget do not depend on the order in which runs end',
  fc.property(
    fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
    fc.array(fc.nat(200_000), { minLength: 3, maxLength: 3 }),
    (picks, works) => {
      const handout = originals();
      const plan = [...OURS.slice(0, 9), ...handout];
      const runOf = ({ test }) => runWith('passed', works[handout.findIndex((each) => each.test === test)]);
      const pick = ({ due }) => due[picks.next().value % due.length];
      expect(admitted(playAll(plan, PIPE, runOf, pick))).toEqual(admitted(playAll(plan, PIPE, runOf)));
    },
  ),
);

test('the last failure runs first, then the ports, short tests that often fail, further seeds, and the search', () => {
  const folder = folderWith({});
  const ports = firsts.filter(({ test }) => !test.isExtra);
  const [long, short, often] = firsts.filter(({ test }) => test.isExtra);
  const rare = OURS.findLast(({ test }) => test === long.test);
  for (const failing of [undefined, often, rare]) {
    const resultOf = (plannedRun) => ({
      plannedRun,
      work: plannedRun.test === long.test ? 9_000 : plannedRun.test === short.test ? 1_000 : 1_500,
      run: runWith(plannedRun === failing ? 'failed' : 'passed'),
    });
    new RunHistory(folder).note(OURS.map(resultOf));
  }
  const { made } = playAll(OURS, { ...PIPE, history: new RunHistory(folder) }, () => runWith());
  expect(made.slice(0, 6).map(nameOf)).toEqual([rare, ...ports, often, short].map(nameOf));
  expect(made[firsts.length]).toBe(long);
  expect(isSearch(made.at(-1).test)).toBe(true);
});
