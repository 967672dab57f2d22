import type { Level } from '../level.ts';
import { decideOrder } from '../order/decide-order.ts';

export const snapshotIsolation: Level = {
  id: 'snapshot-isolation',
  title: 'snapshot isolation',
  promise:
    'a transaction reads from a snapshot taken when it began, and concurrent transactions never write the same key',
  takes: ['registers', 'lists', 'transactions'],
  check: (history, options) => decideOrder(history, { session: false, realtime: 'none', snapshot: true }, options),
};
