import type { Level } from '../level.ts';
import { decideOrder } from '../order/decide-order.ts';

export const fifoClientOrder: Level = {
  id: 'fifo-client-order',
  title: 'linearizable writes and FIFO client order (ZooKeeper)',
  promise:
    'writes take effect in one order that respects real time; each client sees them in that order, and its own operations in the order issued; reads may be stale',
  takes: ['registers', 'lists', 'transactions'],
  check: (history, options) => decideOrder(history, { session: true, realtime: 'updates', snapshot: false }, options),
};
