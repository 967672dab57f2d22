import { expect, test } from 'vitest';
import { WorkerFaults } from '../../../../src/class/queue/worker-faults.ts';

const workersOf = (ids: string) => [...ids].map((id) => ({ id, name: id }));
const [A, B] = workersOf('ab');

test.each([
  ['a', 'ab', '', false],
  ['a', 'a', '', true],
  ['aa', 'ab', '', false],
  ['ab', 'ab', '', true],
  ['abc', 'abcd', '', true],
  ['a', 'a', 'a', false],
  ['abc', 'abcd', 'a', false],
  ['a', 'ab', 'b', true],
])(
  'after faults of %s, with the workers %s of which %j are broken, a job is given up: %s',
  (failed, able, broken, isFinal) => {
    const faults = new WorkerFaults();
    for (const worker of workersOf(failed)) faults.add('job', { worker, reason: '' });
    for (const worker of workersOf(broken)) faults.markBroken(worker);
    expect(faults.isFinal('job', workersOf(able))).toBe(isFinal);
  },
);

test.each([
  [['x', 'y'], true],
  [['x', 'x', 'x'], false],
  [['x', 'a result of its own', 'y'], false],
])('a worker whose faults at %j another has not had is broken: %s', (events, isBroken) => {
  const faults = new WorkerFaults();
  const blamed = events.flatMap((submission, job) => {
    if (submission.length > 1) return faults.settle(`${job}`, submission, A);
    faults.add(`${job}`, { worker: A, reason: 'no sandbox' });
    return faults.settle(`${job}`, submission, B);
  });
  expect(blamed).toEqual(isBroken ? [{ worker: A, reason: 'no sandbox' }] : []);
});
