import type { Workload } from '../workload.ts';
import { padded } from '../workload.ts';

const FILES = 100;
const RECORD_BYTES = 100;
const READ_SHARE = 0.1;

/** Many producers append to the same files, and consumers read them whole (lecture 3). */
export const records: Workload = {
  id: 'records',
  title: `clients append records of ${RECORD_BYTES} bytes to ${FILES} files; one request in ten reads a file`,
  steps: ['read', 'append'],
  severalSteps: 'never',
  usualRequests: 2_000,
  setUp: () => [],
  client(_number, random) {
    return {
      next(id) {
        const key = `file ${random.int(0, FILES - 1)}`;
        if (random.chance(READ_SHARE)) return { id, steps: [{ op: 'read', key }] };
        return { id, steps: [{ op: 'append', key, value: padded(id, RECORD_BYTES) }] };
      },
    };
  },
};
