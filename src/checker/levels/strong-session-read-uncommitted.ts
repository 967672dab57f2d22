import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const strongSessionReadUncommitted: Level = {
  id: 'strong-session-read-uncommitted',
  title: 'strong session read uncommitted',
  promise: 'read uncommitted, and a transaction comes after the earlier ones of its client',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: true, session: true, realtime: 'none' }),
};
