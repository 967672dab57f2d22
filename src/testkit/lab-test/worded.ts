import type { Remark } from './failure.ts';
import type { RunFailure } from './test-run.ts';

/**
 * A failure as people read it and as reports store it: with its remarks in `actual`, `hint` and `stack`. This is the last
 * thing that happens to a failure, so no verdict, signature or diagnosis sees a remark.
 */
export function worded<Failure extends RunFailure>(failure: Failure): Failure {
  const { remarks = [], unsentField, thrown: _, stuck: __, ...rest } = failure;
  const around = (own: string, field: 'hint' | 'stack') => {
    const textsOf = (isLikelyCause: Remark['isLikelyCause']) =>
      remarks.filter((remark) => remark.isLikelyCause === isLikelyCause).map((remark) => remark[field]);
    return [...textsOf(true), own, ...textsOf(undefined)].filter(Boolean).join('\n');
  };
  return {
    ...(unsentField !== undefined && { cause: 'unsent-field' }),
    ...rest,
    actual: [failure.actual, ...remarks.map(({ text }) => text)].join('\n'),
    hint: around(failure.hint, 'hint'),
    stack: around(failure.stack, 'stack'),
  } as Failure;
}

export function withRemark<Failure extends RunFailure>(failure: Failure, remark: Remark): Failure {
  return { ...failure, remarks: [...(failure.remarks ?? []), remark] };
}
