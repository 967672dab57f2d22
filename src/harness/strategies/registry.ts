import { delays } from './delays.ts';
import { goroutines } from './goroutines.ts';
import { holds } from './holds.ts';
import { priorities } from './priorities.ts';
import type { Strategy } from './strategy.ts';

export type StrategyName = 'priorities' | 'delays' | 'goroutines' | 'holds';

/** One line per strategy. */
export const STRATEGIES: Readonly<Record<StrategyName, Strategy>> = { priorities, delays, goroutines, holds };
