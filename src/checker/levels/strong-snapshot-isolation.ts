import type { Level } from '../level.ts';
import { decideOrder } from '../order/decide-order.ts';

export const strongSnapshotIsolation: Level = {
  id: 'strong-snapshot-isolation',
  title: 'strong snapshot isolation',
  promise: 'snapshot isolation, and a snapshot holds all that had returned when its transaction was called',
  takes: ['registers', 'lists', 'transactions'],
  check: (history, options) => decideOrder(history, { session: false, realtime: 'all', snapshot: true }, options),
};
