import { uniqueBy } from '../../base/group-by.ts';
import { isRefuted } from './observations/observation.ts';
import type { RunRecord } from './observed-run/run-record.ts';
import type { Remark } from './remarks.ts';
import type { RunFailure } from './test-run.ts';

const ONLY_IN_MEMORY = ['remarks', 'usualCauses', 'unsentField', 'thrown', 'stuck', 'observation', 'faultsInForce'];

/**
 * A failure as people read it and as reports store it: with its remarks in `actual`, `hint` and `stack`, and its faults in
 * one line. This is the last thing that happens to a failure, so no verdict, signature or diagnosis sees a remark. A stored
 * failure has these words already, and keeps them.
 */
export function worded<Failure extends RunFailure>(failure: Failure): Failure & { faults?: string } {
  const kept = Object.entries(failure).filter(([field]) => !ONLY_IN_MEMORY.includes(field));
  const remarks = toldRemarks(failure);
  const textsOf = (isSummary: Remark['isSummary']) =>
    remarks.flatMap((remark) => (remark.isSummary === isSummary ? remark.text : []));
  return {
    ...Object.fromEntries(kept),
    actual: [...textsOf(true), failure.actual, ...textsOf(undefined)].join('\n'),
    hint: hintText(hintsOf(failure)),
    stack: wholeStack(failure),
    ...(failure.faultsInForce && { faults: failure.faultsInForce.map(({ text }) => text).join('; ') }),
    ...(failure.rootCause?.isRefuted && refuted(failure)),
  } as Failure;
}

/** A piece of advice. A general one says nothing about the run at hand, so views give it less room. */
export interface Hint {
  text: string;
  isGeneral: boolean;
}

/** The advice of a failure and of its remarks, the likeliest first. */
export function hintsOf(failure: RunFailure): Hint[] {
  const specific = (text = ''): Hint[] =>
    text.split('\n').flatMap((line) => (line ? { text: line, isGeneral: false } : []));
  const hints = withRemarks(failure).flatMap(({ hint, usualCauses }) =>
    hint || !usualCauses ? specific(hint) : { text: `Usual causes: ${usualCauses}`, isGeneral: true },
  );
  return uniqueBy([...specific(failure.courseHint), ...hints], ({ text }) => text);
}

export function hintText(hints: readonly Hint[]): string {
  return hints.map(({ text }) => text).join('\n');
}

/** The places of a failure and of its remarks. */
export function wholeStack(failure: Pick<RunFailure, 'stack' | 'remarks'>): string {
  return withRemarks(failure)
    .flatMap(({ stack }) => stack || [])
    .join('\n');
}

function toldRemarks({ remarks = [] }: Pick<RunFailure, 'remarks'>): Remark[] {
  return remarks.filter(({ isWait }) => !isWait);
}

/** A failure among its remarks, in the order in which their hints and places are shown. */
function withRemarks<Failure extends Pick<RunFailure, 'remarks'>>(failure: Failure): (Failure | Remark)[] {
  const remarks = toldRemarks(failure);
  const leading = remarks.filter(({ isLikelyCause }) => isLikelyCause);
  return [...leading, failure, ...remarks.filter((remark) => !leading.includes(remark))];
}

/** The words of a failure whose observation is left out. */
function refuted({ property }: RunFailure): Pick<RunFailure, 'message' | 'expected' | 'actual'> {
  return { message: `the check of “${property}” has failed`, expected: '', actual: '' };
}

/** A failure for a view that has the record of its run. */
export function verified(failure: RunFailure, record: RunRecord | undefined): RunFailure {
  try {
    return record && isRefuted(failure, record) ? { ...failure, ...refuted(failure) } : failure;
  } catch {
    // A submission can send anything, and a record that cannot be read refutes nothing.
    return failure;
  }
}

export function withRemark<Failure extends RunFailure>(failure: Failure, remark: Remark): Failure {
  return { ...failure, remarks: [...(failure.remarks ?? []), remark] };
}
