import { ParseError } from 'porcupine-ts';
import { groupsOf } from '../../../base/group-by.ts';
import type { Value } from '../../history.ts';
import type { Verdict } from '../../verdict.ts';
import type { JepsenHistory, JepsenOperation } from '../jepsen.ts';

/** A workload of Jepsen or Maelstrom with a check of its own, which asks for no order of all operations. */
export interface JepsenWorkload {
  readonly id: string;
  readonly title: string;
  /** Jepsen's names of its operations. */
  readonly names: readonly string[];
  /** True for a history that can only be of this workload, unless it is of one that stands before it in the registry. */
  recognizes(history: JepsenHistory): boolean;
  /** Judges the operations of one key. `unread`: the read that would decide has not returned. */
  judge(history: JepsenHistory, options?: WorkloadOptions): Finding | 'ok' | 'unread';
}

/** The settings of a test that its history does not hold. */
export interface WorkloadOptions {
  /** The money in a bank. Absent: the sum of the first read. */
  readonly totalAmount?: number | undefined;
  readonly allowNegativeBalances?: boolean | undefined;
}

export interface Finding {
  anomaly: string;
  reason: string;
  witness: readonly JepsenOperation[];
  /** The element of a set that is lost or invented. */
  element?: Value;
}

/** The reads that are marked as final. If none is marked, the last read counts. */
export function finalReads(history: JepsenHistory): JepsenOperation[] {
  const marked = history.filter(({ isFinal }) => isFinal);
  return marked.length > 0 ? marked.filter(isRead) : history.filter(isRead).slice(-1);
}

export function isRead({ f, returnAt }: JepsenOperation): boolean {
  return f === 'read' && returnAt !== undefined;
}

export function isBefore({ returnAt }: JepsenOperation, { callAt }: JepsenOperation): boolean {
  return returnAt !== undefined && returnAt < callAt;
}

/** Judges each key on its own. @throws ParseError for an operation that the workload does not have. */
export function checkWorkload(
  { id, names, judge }: JepsenWorkload,
  history: JepsenHistory,
  options: WorkloadOptions,
): Verdict {
  const other = history.find(({ f }) => !names.includes(f));
  if (other !== undefined)
    throw new ParseError(other.line, `an operation of ${id}: ${names.join(', ')}`, `:${other.f}`);
  // Among operations with keys, a read without one has not returned.
  const keyed = history.filter(({ key }) => key !== undefined);
  const results = groupsOf(keyed.length > 0 ? keyed : history, ({ key }) => key).map((ofKey) => judge(ofKey, options));
  const finding = results.find((result) => typeof result === 'object');
  if (finding !== undefined) {
    const { anomaly, reason } = finding;
    const witness = finding.witness.map((operation) => history.indexOf(operation));
    return { anomaly, reason, outcome: 'illegal', culprits: witness, witness };
  }
  return results.includes('unread') ? { outcome: 'unknown', reason: 'no final read has returned' } : { outcome: 'ok' };
}
