import type { LoggedState } from '../shared/disk-log.ts';
import type { BranchId, TransactionId } from './messages.ts';

/** A branch that has voted YES: all that the participant needs to commit it, even after a crash. */
export interface PreparedBranch {
  readonly branch: BranchId;
  /** The records that it has locked, including those that it has only read. */
  readonly locked: readonly string[];
  /** Its tentative records. */
  readonly writes: readonly (readonly [key: string, value: string])[];
}

export type ParticipantRecord =
  | ({ readonly type: 'prepare'; readonly tid: TransactionId } & PreparedBranch)
  | { readonly type: 'commit' | 'abort'; readonly tid: TransactionId };

/** The state that survives a crash of a participant: the real records, and what is prepared. */
export class ParticipantState implements LoggedState<ParticipantRecord> {
  records = new Map<string, string>();
  prepared = new Map<TransactionId, PreparedBranch>();

  apply(record: ParticipantRecord): void {
    const { type, tid } = record;
    if (type === 'prepare') {
      const { branch, locked, writes } = record;
      this.prepared.set(tid, { branch, locked, writes });
      return;
    }
    if (type === 'commit') {
      for (const [key, value] of this.prepared.get(tid)?.writes ?? []) this.records.set(key, value);
    }
    this.prepared.delete(tid);
  }

  encode(): string {
    return JSON.stringify([[...this.records], [...this.prepared]]);
  }

  restore(snapshot: string): void {
    const [records, prepared] = JSON.parse(snapshot);
    this.records = new Map(records);
    this.prepared = new Map(prepared);
  }
}
