import { padded, type Workload } from '../workload.ts';

const FILES = 100;
const RECORD_BYTES = 100;
const READ_SHARE = 0.1;

/** Many producers append to the same files, and consumers read them whole (lecture 3). */
export const records: Workload = {
  id: 'records',
  title: `clients append records of ${RECORD_BYTES} bytes to ${FILES} files; one request in ten reads a file`,
  steps: ['read', 'append'],
  usualRequests: 2_000,
  next({ id, random }) {
    const key = `file ${random.int(0, FILES - 1)}`;
    return [random.chance(READ_SHARE) ? { op: 'read', key } : { op: 'append', key, value: padded(id, RECORD_BYTES) }];
  },
};
