import { type Level, refuseLists } from '../level.ts';
import { decideCausal } from '../order/decide-causal.ts';

export const causalPlus: Level = {
  id: 'causal-plus',
  title: 'causal+ consistency: causal, with convergent conflict handling (COPS)',
  promise: 'causal consistency, and one order of conflicting writes that all clients agree with',
  takes: ['registers', 'transactions'],
  check: (history, options) => decideCausal(refuseLists(history, 'causal-plus'), true, options),
};
