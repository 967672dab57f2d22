import type { Level } from '../level.ts';
import { decideOrder } from '../order/decide-order.ts';

export const strongSessionSnapshotIsolation: Level = {
  id: 'strong-session-snapshot-isolation',
  title: 'strong session snapshot isolation',
  promise: 'snapshot isolation, and a snapshot holds the earlier transactions of its client',
  takes: ['registers', 'lists', 'transactions'],
  check: (history, options) => decideOrder(history, { session: true, realtime: 'none', snapshot: true }, options),
};
