import type { Workload } from '../workload.ts';

/** A workload whose every request writes some keys of its client's own, so that no two requests conflict. */
export function writesOf(keys: number): Workload {
  return {
    id: 'writes',
    title: `writes of ${keys} keys`,
    steps: ['read', 'write'],
    severalSteps: keys > 1 ? 'always' : 'never',
    usualRequests: 100,
    next: ({ id, client }) =>
      Array.from({ length: keys }, (_, i) => ({ op: 'write', key: `key ${client}/${i}`, value: id })),
  };
}
