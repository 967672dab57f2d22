// Which failures count as one error. Every view groups them here, so that all show the same errors.

import { groupBy, groupsOf } from '../base/group-by.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { signatureOf } from '../testkit/lab-test/signature.ts';
import type { FailureReport, TestReport } from './document.ts';

/** A failure or a warning, and its run. */
export interface Failing {
  failure: FailureReport & { key?: string };
  run: Pick<TestReport, 'strategy'>;
}

/**
 * Groups failures by their rule, their kind of observation and their place, and keeps the order. A message never tells two apart,
 * because it has the indices and times of one run. Only some runs are examined for a place, so a failure without one joins those
 * that look like it, unless these have several places.
 */
export function groupByError<Each extends Failing>(all: readonly Each[]): [Each, ...Each[]][] {
  const kinds = kindsAmong(all);
  const looksOf = (each: Failing) => JSON.stringify([kinds.get(kindOf(each)), crashLineOf(each)]);
  const places = new Map(
    [...groupBy(all, looksOf)].map(([looks, alike]) => [
      looks,
      new Set(alike.flatMap((each) => finalPlaceOf(each) ?? [])),
    ]),
  );
  return groupsOf(all, (each) => {
    const [only, other] = places.get(looksOf(each)) ?? [];
    const place = finalPlaceOf(each) ?? (other === undefined ? only : undefined) ?? placeOf(each);
    return JSON.stringify([kinds.get(kindOf(each)), place ?? crashLineOf(each)]);
  });
}

/** Tells whether a warning says no more than an error does. */
export function repeatsError(warning: Failing, error: Failing): boolean {
  const { key: _, ...failure } = warning.failure;
  const isAlike = kindOf({ ...warning, failure }) === kindOf(error) || titleOf(warning) === titleOf(error);
  return (
    isAlike && crashLineOf(warning) === crashLineOf(error) && [undefined, placeOf(error)].includes(placeOf(warning))
  );
}

/**
 * Each kind, and the one that stands for it. A reader cannot tell kinds apart that share a title, so these count as one. Two checks
 * may see the same append twice, and the race on a variable may show at other lines on another server.
 */
function kindsAmong(all: readonly Failing[]): Map<string, string> {
  const kinds = new Map(all.map(kindOf).map((kind) => [kind, kind]));
  for (const alike of groupsOf(all, titleOf)) {
    const joined = new Set(alike.map((each) => kinds.get(kindOf(each))));
    if (joined.size === 1) continue;
    for (const [kind, standIn] of kinds) if (joined.has(standIn)) kinds.set(kind, kindOf(alike[0]));
  }
  return kinds;
}

/** The rule and the message. Without an observation, one message may stand for different things, so then it is the failure itself. */
function titleOf({ failure }: Failing): string | FailureReport {
  const { rule, observed, message } = failure;
  return observed !== undefined || isRace(failure) ? JSON.stringify([rule, message]) : failure;
}

/** The rule, and the kind of observation. */
function kindOf({ failure, run }: Failing): string {
  const { kind, rule, observed, cause, key, actual, rootCause } = failure;
  // The compiler's output is the same in every run, however many labs it concerns.
  if (kind === 'build') return actual;
  if (isRace(failure)) return rootCause?.keys.at(-1) ?? signatureOf(failure);
  if (observed !== undefined || kind === 'crash') return JSON.stringify([rule, observed]);
  // In a run with another schedule, the stack of a broken property only tells where a goroutine happened to be held.
  const isOfHold = run.strategy !== undefined && cause === undefined;
  // A warning's key tells apart what has no observation, such as two filters of a scenario.
  return JSON.stringify([rule, key ?? signatureOf(isOfHold ? { ...failure, stack: '' } : failure)]);
}

/** A race is about its variable, whichever lines have met there. */
function placeOf({ failure }: Failing): string | undefined {
  const { place } = failure.rootCause ?? {};
  return place && !isRace(failure) ? `${place.file}:${place.line}` : undefined;
}

/** A crash takes a place from its stack, but an examination may move that, for example to the line that awaits a rejected promise. */
function finalPlaceOf(each: Failing): string | undefined {
  const { kind, rootCause } = each.failure;
  return kind === 'crash' && !rootCause?.isExamined ? undefined : placeOf(each);
}

/** A crash has the innermost line of its stack, even if nobody has read the source. */
function crashLineOf({ failure }: Failing): string | undefined {
  return failure.kind === 'crash' ? signatureOf(failure) : undefined;
}

function isRace({ property }: FailureReport): boolean {
  return property === NO_DATA_RACE;
}
