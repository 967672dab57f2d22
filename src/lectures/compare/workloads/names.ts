import type { Workload } from '../workload.ts';

/** Number of names that everybody wants. There are fewer than requests, so that most names are wanted several times. */
const NAMES = 20;

export const names: Workload = {
  id: 'names',
  title: `all clients register and look up the same ${NAMES} names`,
  steps: ['read', 'create'],
  usualRequests: 100,
  next({ id, random }) {
    const key = `name-${random.int(0, NAMES - 1)}`;
    return [random.chance(0.5) ? { op: 'read', key } : { op: 'create', key, value: id }];
  },
};
