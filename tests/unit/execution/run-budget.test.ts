import fc from 'fast-check';
import { expect, test } from 'vitest';
import { RunHistory } from '../../../src/execution/run-history.ts';
import { isSearch } from '../../../src/testkit/lab-test/lab-test.ts';
import { folderWith } from '../../cli/labs.ts';
import { checkProperty } from '../../property.ts';
import { nameOf, OURS, originals, PIPE, playAll, runWith } from './scheduled.ts';

const firsts = OURS.filter(({ test, seed }) => seed === 1 && !isSearch(test));
const [original] = originals();

const admitted = ({ results }) => results.flatMap(({ plannedRun, run }) => (run.skipReason ? [] : plannedRun));
const leftOut = ({ results }) => results.flatMap(({ plannedRun, run }) => (run.skipReason ? plannedRun : []));
const withWork = (work: number) => playAll(OURS, PIPE, () => runWith('passed', work));

test('cheap code gets all runs', () => {
  expect(admitted(withWork(1_000))).toEqual(OURS);
});

test('dear code gets the first run of each test, and a few further seeds and runs of the search', () => {
  const further = admitted(withWork(15_000)).filter((plannedRun) => !firsts.includes(plannedRun));
  expect(admitted(withWork(1e9))).toEqual(firsts);
  expect(further.map(nameOf)).toEqual(['initial-election 2', 're-election 2', 'search 1000', 'search 1001']);
});

test('a handout’s own test replaces the further seeds of its port, and no run with holds or of the search', () => {
  const held = { ...firsts[0], seed: 4, variation: { strategy: { name: 'holds', salt: 1 } } };
  const played = playAll([...OURS.toSpliced(3, 0, held), original], PIPE, () => runWith());
  expect(leftOut(played).map(nameOf)).toEqual(['initial-election 2', 'initial-election 3']);
});

test('the search makes only its first run where a port has repeated the failure of the handout’s test', () => {
  const leftOutIfFailing = (port) =>
    leftOut(
      playAll([...OURS, original], PIPE, (each) => runWith([original, port].includes(each) ? 'failed' : 'passed')),
    );
  const later = OURS.filter(({ test }) => isSearch(test)).slice(1);
  expect(later).not.toEqual([]);
  expect(leftOutIfFailing(firsts[0])).toEqual(later);
  expect(leftOutIfFailing(firsts[1])).toEqual([]);
});

checkProperty(
  'the runs within the budget do not depend on the order in which runs end',
  fc.property(
    fc.shuffledSubarray(OURS, { minLength: OURS.length }),
    fc.array(fc.nat(20_000), { minLength: OURS.length, maxLength: OURS.length }),
    (order, works) => {
      const runOf = (plannedRun) => runWith('passed', works[OURS.indexOf(plannedRun)]);
      const pick = ({ due }) => order.find((each) => due.includes(each));
      expect(admitted(playAll(OURS, PIPE, runOf, pick))).toEqual(admitted(playAll(OURS, PIPE, runOf)));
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
