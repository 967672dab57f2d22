import { padded, type Workload } from '../workload.ts';
import { scrambledZipf } from './zipf.ts';

const KEYS = 1_000;
/** Size of a value in bytes. YCSB's records have ten fields of a hundred bytes. */
const VALUE_BYTES = 1_000;

function keyValue(id: string, title: string, readShare: number): Workload {
  return {
    id,
    title,
    steps: ['read', 'write'],
    usualRequests: 2_000,
    next({ id, random }) {
      const key = `key ${scrambledZipf(random, KEYS)}`;
      return [random.chance(readShare) ? { op: 'read', key } : { op: 'write', key, value: padded(id, VALUE_BYTES) }];
    },
  };
}

/** YCSB's workload B, for example tagging photos. */
export const readHeavy = keyValue('read-heavy', 'key/value, 95 % reads, Zipf keys (YCSB B)', 0.95);

/** YCSB's workload A, for example recording sessions. */
export const writeHeavy = keyValue('write-heavy', 'key/value, 50 % reads, Zipf keys (YCSB A)', 0.5);
/** YCSB's workload C, and the right edge of ZooKeeper's Figure 5. */
export const readOnly = keyValue('read-only', 'key/value, only reads, Zipf keys (YCSB C)', 1);
