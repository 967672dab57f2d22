import type { Level } from '../level.ts';
import { decideOrder } from '../order/decide-order.ts';

export const sequentialConsistency: Level = {
  id: 'sequential-consistency',
  title: 'sequential consistency',
  promise: 'a single order of all operations explains their results, and preserves each client’s program order',
  takes: ['registers', 'lists', 'transactions'],
  check: (history, options) => decideOrder(history, { session: true, realtime: 'none', snapshot: false }, options),
};
