import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const strongReadCommitted: Level = {
  id: 'strong-read-committed',
  title: 'strong read committed',
  promise: 'read committed, and a transaction comes after all that had returned when it was called',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: false, session: false, realtime: 'all' }),
};
