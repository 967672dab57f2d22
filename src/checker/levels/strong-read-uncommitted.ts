import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const strongReadUncommitted: Level = {
  id: 'strong-read-uncommitted',
  title: 'strong read uncommitted',
  promise: 'read uncommitted, and a transaction comes after all that had returned when it was called',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: true, session: false, realtime: 'all' }),
};
