import type { Level } from '../level.ts';
import { decideFlow } from '../order/decide-flow.ts';

export const readCommitted: Level = {
  id: 'read-committed',
  title: 'read committed',
  promise: 'no aborted or intermediate reads, and no cyclic information flow (G1a, G1b, G1c)',
  takes: ['registers', 'lists', 'transactions'],
  check: (history) => decideFlow(history, { allowsDirtyReads: false, session: false, realtime: 'none' }),
};
