import type { Workload } from '../workload.ts';

const FILES = 5;
const WRITE_SHARE = 0.2;

/** A configuration of several files (lecture 9). Clients watch some of them, and read others. */
export const configuration: Workload = {
  id: 'configuration',
  title: `a configuration of ${FILES} files, which clients read and watch; one request in five changes it`,
  steps: ['read', 'write', 'watch'],
  usualRequests: 2_000,
  next({ id, random }) {
    const key = `file ${random.int(1, FILES)}`;
    if (random.chance(WRITE_SHARE)) return [{ op: 'write', key, value: id }];
    return [{ op: random.chance(0.5) ? 'read' : 'watch', key }];
  },
};
