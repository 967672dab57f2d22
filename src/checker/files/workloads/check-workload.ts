import { ParseError } from 'porcupine-ts';
import type { Verdict } from '../../verdict.ts';
import type { JepsenHistory, JepsenOperation } from '../jepsen.ts';
import type { JepsenWorkload, WorkloadOptions } from './workload.ts';

/** Judges each key on its own. @throws ParseError for an operation that the workload does not have. */
export function checkWorkload(
  { id, names, judge }: JepsenWorkload,
  history: JepsenHistory,
  options: WorkloadOptions,
): Verdict {
  const byKey = new Map<string | undefined, JepsenOperation[]>();
  const hasKeys = history.some(({ key }) => key !== undefined);
  for (const operation of history) {
    const { line, f, key } = operation;
    if (!names.includes(f)) throw new ParseError(line, `an operation of ${id}: ${names.join(', ')}`, `:${f}`);
    // A read without a key has not returned.
    if (key === undefined && hasKeys) continue;
    if (byKey.get(key)?.push(operation) === undefined) byKey.set(key, [operation]);
  }
  const results = [...byKey.values()].map((operations) => judge(operations, options));
  const finding = results.find((result) => typeof result === 'object');
  if (finding !== undefined) {
    const { anomaly, reason } = finding;
    const witness = finding.witness.map((operation) => history.indexOf(operation));
    return { anomaly, reason, outcome: 'illegal', culprits: witness, witness };
  }
  return results.includes('unread') ? { outcome: 'unknown', reason: 'no final read has returned' } : { outcome: 'ok' };
}
