import { STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import { type Json, oncePerRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { shorten, shortenBoth } from './shorten.ts';
import { differencesOf, idFieldsIn, type StateDifference } from './state-differences.ts';

const DIFFERENCES_TOLD = 3;
const VALUE_CHARS = 48;
/** Of a longer string that grows, only the new end is told. */
const KEPT_CHARS = 12;
/** So many of the last states show which field names the items of a list. */
const STATES_SAMPLED = 50;

/** The changes of the states that nodes show to invariants. After a restart, a state is compared with the last one before it. */
export const stateChangesOf = oncePerRun((run): ReadonlyMap<RecordedStep, readonly StateDifference[]> => {
  const latest = new Map<number, Json>();
  const changes = new Map<RecordedStep, StateDifference[]>();
  const all = run.record.steps.flatMap((step) => {
    const shown = step.observes?.findLast(({ topic }) => topic === STATE_TOPIC);
    return shown ? { step, state: run.value(shown.value) } : [];
  });
  const idFields = idFieldsIn(all.slice(-STATES_SAMPLED).map(({ state }) => state));
  for (const { step, state } of all) {
    const differences = differencesOf(latest.get(step.node), state, idFields);
    if (differences.length > 0) changes.set(step, differences);
    latest.set(step.node, state);
  }
  return changes;
});

/** `number 1 → 2, backup null → "b"`. */
export function describeStateChange(differences: readonly StateDifference[]): string {
  const show = (value: Json) => shorten(value, VALUE_CHARS);
  const told = differences.slice(0, DIFFERENCES_TOLD).map(({ path, before, after }) => {
    const name = path.replace(/^\./, '') || 'state';
    if (after === undefined) return `${name} removed`;
    if (before === undefined) return `${name} = ${show(after)}`;
    const isLong = typeof before === 'string' && before.length > KEPT_CHARS;
    if (isLong && typeof after === 'string' && after.startsWith(before))
      return `${name} += ${show(after.slice(before.length))}`;
    return `${name} ${shortenBoth(before, after, VALUE_CHARS).join(' → ')}`;
  });
  const more = differences.length - told.length;
  return [...told, ...(more > 0 ? [`${more} more`] : [])].join(', ');
}
