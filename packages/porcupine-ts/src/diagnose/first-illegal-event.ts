import { Budget } from '../check/budget.ts';
import { decideDirectly } from '../direct/decide-directly.ts';
import { type PartitionHistory, withoutPendingReads } from '../history/partition.ts';
import { prefixOf } from '../history/prefix.ts';
import { timeline } from '../history/timeline.ts';
import type { Model } from '../models/model.ts';
import { Search } from '../search/search.ts';
import { transitionsOf } from '../search/transitions.ts';
import type { Finding } from '../verdict/finding.ts';
import type { SurvivingState } from '../verdict/verdict.ts';
import { renumbered } from './renumbered.ts';

/** Transitions for finding the surviving states with all of the model's states, and for finding the event with fewer. */
const ALL_STATES_STEPS_MAX = 50_000;
const FEWER_STATES_STEPS_MAX = 400_000;
const SURVIVORS_MAX = 12;

/** The first event that no order explains, in the partition's numbering. */
export interface FirstIllegal {
  readonly operation: number;
  /** The finding of the direct test in the history up to and including that event. */
  readonly finding: Finding | undefined;
  readonly survivors: readonly SurvivingState[] | undefined;
}

/**
 * Finds the event that ends the longest legal beginning of an illegal partition, and the states that the object could
 * have been in just before it. Undefined when the budget for it is not enough.
 */
export function firstIllegalEvent<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  maxMemoryBytes: number,
): FirstIllegal | undefined {
  const events = timeline(partition);
  const shortest = shortestIllegalPrefix(model, partition, events);
  const prefix = shortest === undefined ? partition : prefixOf(partition, events, shortest.length);
  const bySearch = search(model, prefix, { merged: false, steps: ALL_STATES_STEPS_MAX, maxMemoryBytes });
  if (shortest === undefined) {
    const first = bySearch ?? search(model, prefix, { merged: true, steps: FEWER_STATES_STEPS_MAX, maxMemoryBytes });
    return first && { ...first, finding: undefined };
  }
  // A prefix has the numbering of the whole, since operations are numbered by call time.
  const operation = events[shortest.length - 1]! >> 1;
  return { operation, survivors: bySearch?.survivors, finding: shortest.finding };
}

/** Bisects with the direct test: what goes on from an illegal beginning is illegal. */
function shortestIllegalPrefix<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  events: Int32Array,
): { readonly length: number; readonly finding: Finding | undefined } | undefined {
  let legal = 0;
  let shortest: { length: number; finding: Finding | undefined } = { length: events.length, finding: undefined };
  while (shortest.length - legal > 1) {
    const length = (legal + shortest.length) >> 1;
    const prefix = prefixOf(partition, events, length);
    const decision = decideDirectly(model, prefix);
    if (decision === undefined) return undefined;
    if (decision.legal) legal = length;
    else shortest = { length, finding: renumbered(decision.finding, prefix, partition) };
  }
  return shortest;
}

function search<State, Input, Output>(
  model: Model<State, Input, Output>,
  whole: PartitionHistory<Input, Output>,
  { merged, steps, maxMemoryBytes }: { merged: boolean; steps: number; maxMemoryBytes: number },
): Omit<FirstIllegal, 'finding'> | undefined {
  const partition = withoutPendingReads(model, whole);
  const budget = new Budget({ maxMemoryBytes });
  const transitions = transitionsOf(model, partition, { context: { shouldStop: () => false }, merged });
  const tried = new Search(partition, transitions, budget);
  if (tried.advance(steps) !== 'illegal') return undefined;
  const culprit = tried.culprit();
  const operation = whole.members.indexOf(partition.members[culprit]!);
  // A merged state stands for many, and the object may never have been in the one that it would be described by.
  if (merged && model.stateKeyAmong !== undefined) return { operation, survivors: undefined };
  const survivors = tried.survivors(SURVIVORS_MAX).map(({ state, applied }) => ({
    state: transitions.describeState(state),
    applied: applied.map((operation) => partition.members[operation]!),
    because: transitions.reason(state, culprit),
  }));
  return { operation, survivors };
}
