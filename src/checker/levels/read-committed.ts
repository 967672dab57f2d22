import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const readCommitted: Level = {
  id: 'read-committed',
  title: 'read committed',
  promise: 'nobody reads an aborted or intermediate write, and information never flows in a circle',
  source: 'Adya 1999, PL-2',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: false, session: false, realtime: 'none' }),
};
