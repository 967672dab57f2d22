import type { TrueTime } from 'labs/programs/true-time';
import type { GroupClient } from '../shared/group-client.ts';
import type { GroupState } from './group-state.ts';
import type { LockTable } from './lock-table.ts';
import type { GroupRecord, Timestamp, VoteArgs, VoteReply } from './messages.ts';

/** The data and functions that the parts of a group's leader share. They last as long as the leader's term. */
export interface LeaderContext {
  readonly group: number;
  readonly term: number;
  readonly state: GroupState;
  readonly locks: LockTable;
  readonly trueTime: TrueTime;
  /** All groups, by number. */
  readonly groups: readonly GroupClient[];
  /** True when this server knows that the term is over. */
  readonly isOver: boolean;
  /**
   * Appends a record to the log. Resolves to true when the record is applied here. Resolves to false when the term has
   * ended first, so that the record may or may not survive.
   */
  log(record: GroupRecord): Promise<boolean>;
  /** Chooses the next timestamp and logs its record in one step, so that timestamps grow along the log. */
  logNext(record: (ts: Timestamp) => GroupRecord): { ts: Timestamp; isApplied: Promise<boolean> };
  /** Sends a vote to a transaction's coordinator. */
  vote(coordinator: number, args: VoteArgs): Promise<VoteReply>;
}
