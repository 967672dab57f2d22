import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const strongSessionReadCommitted: Level = {
  id: 'strong-session-read-committed',
  title: 'strong session read committed',
  promise: 'read committed, and a transaction comes after the earlier ones of its client',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: false, session: true, realtime: 'none' }),
};
