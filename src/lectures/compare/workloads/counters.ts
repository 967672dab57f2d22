import type { Workload } from '../workload.ts';

const COUNTERS = 5;

/** Numbers to which everybody adds (lecture 9): each sum must follow from the one before it. */
export const counters: Workload = {
  id: 'counters',
  title: `${COUNTERS} counters, which all clients read and increment`,
  steps: ['read', 'add'],
  usualRequests: 400,
  next({ random }) {
    const key = `counter ${random.int(1, COUNTERS)}`;
    return [random.chance(0.5) ? { op: 'read', key } : { op: 'add', key, amount: 1 }];
  },
};
