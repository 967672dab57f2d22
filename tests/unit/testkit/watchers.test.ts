import { expect, test } from 'vitest';
import { watchedFacts, watchRun } from '../../../src/testkit/lab-test/watchers.ts';

class Watcher {
  factsAt = ({ failure }) => (failure ? { hangShownAt: 7 } : {});
}

test('a run has one watcher of a class, whose facts reach no other run', () => {
  const added = [];
  const world = { observers: { add: (observer) => added.push(observer) } };
  watchRun(world, Watcher);
  watchRun(world, Watcher);
  expect(added).toHaveLength(1);
  expect(watchedFacts(world, { failure: {} })).toEqual({ hangShownAt: 7 });
  expect(watchedFacts({}, { failure: {} })).toEqual({});
});
