import type { Effect } from '../source/effects.ts';

/** The part of a step that is wrong. It names what the node did, and nothing in the student's source. */
export interface Focus {
  /** The site of a recorded write. If it has not run in the step, it should have. */
  site?: number | undefined;
  /** A variable that has the wrong value after the step. */
  variable?: readonly string[] | undefined;
  /** A variable that the step should have assigned: beside `site`, or else beside `field` of its reply. */
  unassigned?: readonly string[] | undefined;
  /** A field of what the step has sent, replied, delivered or returned. */
  field?: string | undefined;
  /** Variables and fields of its request with which the broken rule has nothing to do. */
  unconcerned?: readonly (string | undefined)[];
  /** The step's effect. `role`: it has reported its term and role. */
  effect?: Effect | 'reply' | 'return' | 'role';
  /** A method of the hand-out, in lower case, that has done too little or returned the wrong result. */
  method?: string | undefined;
  /** True if the step has acted on a message that it should have refused or ignored, or the other way round. */
  isUnchecked?: true;
  /** True if another replica has computed something else from the same entries. */
  isNondeterministic?: true;
  /** True if the step has sent a request to the wrong node. */
  isMisdirected?: true;
  /** True if the goroutine that the step's event has started or woken never gets on. */
  isBlocked?: true;
  /** The effect has not happened since this event. `like`: events in which it did happen. */
  missing?: { since: number; like?: readonly number[] };
}

/** A step, and what is wrong in it. */
export interface Criterion extends Focus {
  event: number;
  concerned?: string | undefined;
}
