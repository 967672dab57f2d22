import type { Remark } from './failure.ts';
import { isRefuted } from './observations/observation.ts';
import type { RunRecord } from './observed-run/run-record.ts';
import { unsentFieldKey } from './root-cause.ts';
import type { RunFailure } from './test-run.ts';

/**
 * A failure as people read it and as reports store it: with its remarks in `actual`, `hint` and `stack`. This is the last
 * thing that happens to a failure, so no verdict, signature or diagnosis sees a remark.
 */
export function worded<Failure extends RunFailure>(failure: Failure): Failure {
  const { remarks: all = [], unsentField, thrown: _, stuck: __, observation: ___, ...rest } = failure;
  const remarks = all.filter(({ isWait }) => !isWait);
  // A lost field is a likely cause only until the run's statements show no receiver that reads it.
  const { isExamined, mistake, keys } = failure.rootCause ?? {};
  // Without hints there is no mistake, and only the key shows that the field was read.
  const isUnread = isExamined && !mistake?.readsUnsentField && !keys?.includes(unsentFieldKey(unsentField));
  const leading = remarks.filter(
    ({ isLikelyCause, isOfUnsentField }) => isLikelyCause && !(isOfUnsentField && isUnread),
  );
  const others = remarks.filter((remark) => !leading.includes(remark));
  const around = (own: string, field: 'hint' | 'stack') =>
    [
      ...leading.map((remark) => remark[field]),
      own,
      ...others.map((remark) => remark[field]).filter((text) => field === 'stack' || text !== own),
    ]
      .filter(Boolean)
      .join('\n');
  const textsOf = (isSummary: Remark['isSummary']) =>
    remarks.flatMap((remark) => (remark.isSummary === isSummary ? remark.text : []));
  return {
    ...(unsentField !== undefined && { cause: 'unsent-field' }),
    ...rest,
    actual: [...textsOf(true), failure.actual, ...textsOf(undefined)].join('\n'),
    hint: around(failure.hint, 'hint'),
    stack: around(failure.stack, 'stack'),
    ...(failure.rootCause?.isRefuted && refuted(failure)),
  } as Failure;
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
