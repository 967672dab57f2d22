import { chain } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { readAtOldTail } from './read-at-old-tail.ts';

export const leaseExpiresFirst: Question = {
  id: 'lease-expires-first',
  question:
    'The tail is cut off, with a lease of 0.8 s. What if the configuration service CFG named a new tail as soon as two pings are missed? C1 writes a new value, and then C2 reads from the old tail.',
  whatIf: true,
  system: chain,
  topology: rack,
  async play(stage) {
    return `C2 reads ${await readAtOldTail(stage)}`;
  },
  answer: 'C2 reads the new value',
  ruleOff: {
    rule: 'there is no new tail until the lease of the old one has expired (lecture 10, partitions)',
    bug: 'A server is replaced as soon as it misses two pings.',
    patches: [{ file: 'chain/configuration.ts', find: 'EXPIRY_MS = 1_000', replace: 'EXPIRY_MS = 410' }],
  },
  anomaly: 'C2 reads the old value',
};
