import { type Level, refuseLists } from '../level.ts';
import { decideCausal } from '../order/decide-causal.ts';

export const causalConsistency: Level = {
  id: 'causal-consistency',
  title: 'causal consistency',
  promise:
    'a client that has seen a write has seen all of its causal dependencies, and never reads a value that they overwrote',
  takes: ['registers', 'transactions'],
  check: (history, options) => decideCausal(refuseLists(history, 'causal-consistency'), false, options),
};
