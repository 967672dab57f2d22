import { expect, test } from 'vitest';
import { changesOfKey } from '../../../../src/report/pages/browser/run/changes-of-key.ts';

const CHANGES = [['.data', '["0"]'], ['.data', '["1"]'], ['.lastApplied']].map((path) => ({ path }));

test.each([
  ['only its key, if the step has changed that', '0', 2, ['.data["0"]']],
  ['nothing, if several entries have left its key alone', '2', 2, []],
  ['all changes of a single entry that has left its key alone', '2', 1, ['.data["0"]', '.data["1"]', '.lastApplied']],
  ['all changes, if the failure has no key', undefined, 2, ['.data["0"]', '.data["1"]', '.lastApplied']],
])('a card shows %s', (_, key, entries, paths) => {
  expect(changesOfKey(CHANGES, key, entries).map(({ path }) => path.join(''))).toEqual(paths);
});
