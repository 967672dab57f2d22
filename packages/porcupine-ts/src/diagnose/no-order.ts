import { Budget } from '../check/budget.ts';
import { decidePartitions } from '../check/decide-partitions.ts';
import type { PartitionHistory } from '../history/partition.ts';
import { prefixOf } from '../history/prefix.ts';
import { timeline } from '../history/timeline.ts';
import type { Model } from '../models/model.ts';
import type { Finding, Label, Rule } from '../verdict/finding.ts';
import type { SurvivingState } from '../verdict/verdict.ts';
import type { FirstIllegal } from './first-illegal-event.ts';

const STATES_NAMED_MAX = 4;
/** Transitions for proving that a read is stale; a few times as many as finding the read may take. */
const STALENESS_STEPS_MAX = 1_500_000;

interface NoOrderOptions {
  readonly witness: readonly number[];
  readonly maxMemoryBytes: number;
}

/** The reason of a partition that a search found illegal, from the first event without an explanation. */
export function noOrder<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  { operation, survivors }: FirstIllegal,
  options: NoOrderOptions,
): Finding {
  const { rule, because } = classify(model, partition, operation, options);
  const states =
    survivors === undefined || survivors.length === 0 ? '' : `; just before it returned, ${statesNamed(survivors)}`;
  return {
    rule,
    culprits: [operation],
    sentence: (label) => `${label(operation)} ${because(label)}${states}`,
  };
}

function classify<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  culprit: number,
  { witness, maxMemoryBytes }: NoOrderOptions,
): { rule: Rule; because: (label: Label) => string } {
  const { operations, members, callAt, returnAt } = partition;
  const at = (place: number) => operations[members[place]!]!;
  const { input, output } = at(culprit);
  const noOrderFits = { rule: 'no-order' as const, because: () => 'fits in no order of the operations' };
  if (model.supports === undefined || model.isReadOnly?.(input, output) !== true) return noOrderFits;
  const supporters = Array.from(members.keys()).filter((place) => model.supports!(at(place), at(culprit)));
  const isInitial = model.step(model.init(), input, output, { shouldStop: () => false }).ok;
  const timely = supporters.filter((place) => callAt[place]! <= returnAt[culprit]!);
  if (timely.length === 0 && !isInitial) {
    if (supporters.length === 0) return { rule: 'phantom', because: () => 'shows what nobody wrote' };
    const because = (label: Label) =>
      `shows what ${label(supporters[0]!)} wrote, but had returned before that was called`;
    return { rule: 'future-read', because };
  }
  const earlier = timely.filter((place) => returnAt[place]! < callAt[culprit]!);
  // Several writes may have the value. Readers look for the named one in the witness.
  const overwritten = earlier.findLast((place) => witness.includes(place)) ?? earlier.at(-1);
  if (overwritten === undefined && timely.length > 0) return noOrderFits;
  if (!isInitial && !fitsEarlier(model, partition, culprit, maxMemoryBytes)) return noOrderFits;
  const shown = (label: Label): string =>
    overwritten === undefined ? 'the initial state' : `what ${label(overwritten)} wrote`;
  return {
    rule: 'stale-read',
    because: (label) => `shows ${shown(label)}, but its result was out of date when it was called`,
  };
}

/** True if a read would be legal, had it been called earlier. A value with a doubled append is wrong, but not stale. */
function fitsEarlier<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  read: number,
  maxMemoryBytes: number,
): boolean {
  const events = timeline(partition);
  const prefix = prefixOf(partition, events, events.indexOf(2 * read + 1) + 1);
  // The prefix is a copy. Its operations are in the order of their calls, so the read moves to the front.
  for (const column of [prefix.members, prefix.callAt, prefix.returnAt]) column.copyWithin(1, 0, read);
  prefix.members[0] = partition.members[read]!;
  prefix.returnAt[0] = partition.returnAt[read]!;
  const [task] = decidePartitions(model, [prefix], new Budget({ maxSteps: STALENESS_STEPS_MAX, maxMemoryBytes }));
  return task?.outcome === 'ok';
}

/** Open operations may lead to further states, so these are only examples. */
function statesNamed(survivors: readonly SurvivingState[]): string {
  const states = [...new Set(survivors.map(({ state }) => state))];
  return `the state could be ${states.slice(0, STATES_NAMED_MAX).join(' or ')}${states.length > STATES_NAMED_MAX ? ', among others' : ''}`;
}
