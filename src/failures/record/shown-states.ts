import { STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import { type Json, oncePerRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { shorten, shortenBoth } from './shorten.ts';

/** A part of a state with another value. Undefined stands for no such part. */
export interface StateDifference {
  path: string;
  before: Json | undefined;
  after: Json | undefined;
}

const DIFFERENCES_TOLD = 3;
const VALUE_CHARS = 48;
/** Of a longer string that grows, only the new end is told. */
const KEPT_CHARS = 12;

/** The changes of the states that nodes show to invariants. After a restart, a state is compared with the last one before it. */
export const stateChangesOf = oncePerRun((run): ReadonlyMap<RecordedStep, readonly StateDifference[]> => {
  const latest = new Map<number, Json>();
  const changes = new Map<RecordedStep, StateDifference[]>();
  for (const step of run.record.steps) {
    const shown = step.observes?.findLast(({ topic }) => topic === STATE_TOPIC);
    if (shown === undefined) continue;
    const state = run.value(shown.value);
    const differences = differencesOf(latest.get(step.node), state, '');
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

function differencesOf(before: Json | undefined, after: Json | undefined, path: string): StateDifference[] {
  const [oldText = '', newText = ''] = [before, after].map((each) => JSON.stringify(each));
  if (oldText === newText) return [];
  const isList = Array.isArray(before);
  // A short list reads best as a whole.
  const isShortList = isList && Math.max(oldText.length, newText.length) <= VALUE_CHARS;
  if (!hasParts(before) || !hasParts(after) || isList !== Array.isArray(after) || isShortList)
    return [{ path, before, after }];
  const [old, now] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
    differencesOf(old.get(key), now.get(key), isList ? `${path}[${key}]` : `${path}.${key}`),
  );
}

function hasParts(value: Json | undefined): value is Extract<Json, object> {
  return typeof value === 'object' && value !== null;
}
