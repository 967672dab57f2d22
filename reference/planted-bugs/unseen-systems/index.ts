import type { Bug } from '../../../src/round/selfcheck/planted-bug.ts';
import bugs from './bugs.json' with { type: 'json' };

/** A change of `reference/systems` to which no fault plan is tuned. Its id is its place in the list, from 1. */
export interface UnseenSystemBug extends Bug {
  readonly system: string;
}

export const UNSEEN_SYSTEM_BUGS: readonly UnseenSystemBug[] = bugs.map((bug, place) => ({
  id: `${place + 1}`,
  ...bug,
}));
