import { expect, test } from 'vitest';
import { definedTest } from '../../../src/labs/registry.ts';
import { list } from '../../../src/report/formats/list.ts';
import { EMPTY_RUN } from '../../../src/runner/verdict/run-result.ts';
import { judgeRun } from '../../../src/runner/verdict/run-rulings.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';
import { documentOf, part, run } from './nasty-document.ts';

function notesOn(...reasons: (string | undefined)[]): string[] {
  const runs = reasons.map((uncounted, seed) => run({ id: '2B/search', seed, ...(uncounted && { uncounted }) }));
  return list.render(documentOf([part('2B', runs)])).match(/^note: .*/gm) ?? [];
}

test('the report counts the runs of a search that neither passed nor failed, by their reasons', () => {
  expect(notesOn('vacuous', undefined, 'event-limit', 'event-limit', 'undecided')).toEqual([
    'note: 4 of 5 runs of 2B/search did not count: 2 reached the limit of events, 1 exercised too little to show a bug, 1 could not be judged.',
  ]);
  expect(notesOn('event-limit')).toEqual(['note: the run of 2B/search did not count: 1 reached the limit of events.']);
  expect(notesOn(undefined, undefined)).toEqual([]);
});

test('a run of the search that uses up its events is no failure, and has that as its reason', async () => {
  const search = definedTest('raft/election/search');
  const plannedRun = { test: { ...search, limits: { ...search.limits, events: 20 } }, seed: 1 };
  const ended = { ...EMPTY_RUN, ...(await runReference(plannedRun.test)) };
  expect(await judgeRun(plannedRun, ended, async () => ended)).toMatchObject({
    status: 'passed',
    uncounted: 'event-limit',
  });
});
