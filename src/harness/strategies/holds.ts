import type { Strategy } from './strategy.ts';

/**
 * The seed draws holds of goroutines in every Go node (`../holds.ts`). Messages travel as usual, so the deadlines of a
 * test still apply, and a lost wake-up or a deadlock is a failure.
 */
export const holds: Strategy = {
  name: 'holds',
  description: 'goroutines are paused where they synchronize',
  create: () => ({ delayMs: () => 0 }),
};
