import { type Valued, wordsIn } from '../../../base/wording-table.ts';
import { ELECTION_ACTIONS } from '../../raft/actions/elections.ts';
import { REPLICATION_ACTIONS } from '../../raft/actions/replication.ts';
import { SNAPSHOT_ACTIONS } from '../../raft/actions/snapshots.ts';
import type { NodeName } from '../observations/kind.ts';
import { CALL_ACTIONS } from './calls.ts';
import { JOB_ACTIONS } from './jobs.ts';
import { SERVICE_ACTIONS } from './services.ts';

/** The closed list of what evidence and explanations can say about a step. */
const ACTIONS = {
  ...CALL_ACTIONS,
  ...ELECTION_ACTIONS,
  ...REPLICATION_ACTIONS,
  ...SNAPSHOT_ACTIONS,
  ...SERVICE_ACTIONS,
  ...JOB_ACTIONS,
  recorded: ({ description }: { description: string }) => description,
};

/** What a node has done in a step: a kind, with the values that it is about. Some kinds say more about another action. */
export type Action =
  | Valued<typeof ACTIONS>
  | { kind: 'and'; action: Action; next: Action }
  | { kind: 'after-snapshot'; index: number; next: Action }
  | { kind: 'after-setting'; variable: string; value: string; next: Action }
  | { kind: 'after-stale-reply'; rpc: string; term: number; next: Action }
  | { kind: 'after-changes'; changes: readonly string[]; next: Action }
  | { kind: 'counting-itself' | 'without-majority'; action: Action; holders: number; size: number }
  | { kind: 'despite-match' | 'without-log' | 'without-persisting'; action: Action }
  | { kind: 'despite-own-variable' | 'without-changing'; action: Action; variable: string; value: string }
  | { kind: 'of-earlier-term'; action: Action; entryTerm: number; term: number }
  | { kind: 'over-other-term'; action: Action; leader: NodeName; term: number }
  | { kind: 'until-stuck'; action: Action; how: string };

/** A clause without its subject, which is the node: `votes for server 0 in term 2`. */
export function describeAction(seen: Action): string {
  const does = 'action' in seen ? describeAction(seen.action) : '';
  const next = 'next' in seen ? describeAction(seen.next) : '';
  switch (seen.kind) {
    case 'and':
      return `${does}, and ${next}`;
    case 'after-snapshot':
      return `gets a snapshot up to index ${seen.index}, and then ${next}`;
    case 'after-setting':
      return `sets ${seen.variable} to ${seen.value}, and then ${next}`;
    case 'after-stale-reply':
      return `acts on a stale reply to its ${seen.rpc} of term ${seen.term}, and ${next}`;
    case 'after-changes':
      return `applies ${seen.changes.length > 1 ? `${seen.changes.length} changes` : seen.changes[0]}, and ${next}`;
    case 'counting-itself':
      return `${does}, and counts itself among the ${seen.holders} of ${seen.size} servers that have it, but has not persisted it`;
    case 'without-majority':
      return `${does}, although only ${seen.holders} of ${seen.size} servers have acknowledged it`;
    case 'despite-match':
      return `${does}, although its log has matched the leader’s up to there`;
    case 'without-log':
      return `${does}, without going through the log`;
    case 'without-persisting':
      return `${does}, and does not persist that`;
    case 'despite-own-variable':
      return `${does}; its own ${seen.variable} is ${seen.value}`;
    case 'without-changing':
      return `${does}, but leaves ${seen.variable} at ${seen.value}`;
    case 'of-earlier-term':
      return `${does}, an entry from term ${seen.entryTerm}, as leader of term ${seen.term}`;
    case 'over-other-term':
      return `${does}: ${seen.leader} says that this entry has term ${seen.term}`;
    case 'until-stuck':
      return `${does}, and gets stuck: ${seen.how}`;
    default:
      return wordsIn(ACTIONS, seen);
  }
}

/** A step, a file operation or a pause in the words that every view of the record has for it. It claims nothing more. */
export function recorded(description: string): Action {
  return { kind: 'recorded', description };
}
