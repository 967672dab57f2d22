import type { RecordedMessage } from '../../labs/lab-test/observed-run/run-record.ts';
import { field } from './describe-step.ts';
import { oncePerRun } from './once-per-run.ts';
import type { Json, RecordedRun } from './recorded-run.ts';

/** An RPC of the paper's Figures 2 and 13. A number that the message lacks is NaN, so that no comparison with it holds. */
export interface RaftCall extends RecordedMessage {
  kind: 'vote' | 'append' | 'snapshot';
  term: number;
  /** `lastLogIndex`, `prevLogIndex` or `lastIncludedIndex`. */
  index: number;
  /** The term of the entry at that index. */
  logTerm: number;
  entries: readonly Json[];
  /** The index of the last entry that the call vouches for. */
  lastIndex: number;
  leaderCommit: number;
  replyTerm: number;
  /** `voteGranted` or `success`; undefined: no reply says it. */
  isAccepted: boolean | undefined;
}

/** A call that has got a reply, which may have been lost. */
export type AnsweredCall = RaftCall & { arrived: number; replied: number };

const KINDS = [
  { kind: 'vote', method: /RequestVote/i, prefix: 'lastLog' },
  { kind: 'append', method: /AppendEntr|Heartbeat/i, prefix: 'prevLog' },
  { kind: 'snapshot', method: /InstallSnapshot/i, prefix: 'lastIncluded' },
] as const;

/** The calls between Raft servers, in the order of sending. Pre-votes and messages with other names are left out. */
export const raftCalls = oncePerRun((run): readonly RaftCall[] =>
  run.record.messages.flatMap((message) => {
    const { kind, prefix } = KINDS.find(({ method }) => method.test(message.method)) ?? {};
    if (kind === undefined) return [];
    const [args, reply] = [run.value(message.args), run.value(message.value)];
    const [term, index] = [numberIn(args, 'term'), numberIn(args, `${prefix}Index`)];
    if (Number.isNaN(term) || (kind === 'vote' && isPreVote(run, message, term))) return [];
    const list = field(args, 'entries') ?? Object.values(args ?? {}).find(Array.isArray);
    const entries: readonly Json[] = Array.isArray(list) ? list : [];
    const accepted = field(reply, 'voteGranted') ?? field(reply, 'success');
    return {
      ...message,
      kind,
      term,
      index,
      logTerm: numberIn(args, `${prefix}Term`),
      entries,
      lastIndex: index + entries.length,
      leaderCommit: numberIn(args, 'leaderCommit'),
      replyTerm: numberIn(reply, 'term'),
      isAccepted: typeof accepted === 'boolean' ? accepted : undefined,
    };
  }),
);

/** The calls that were answered, in the order of their replies. */
export const answeredCalls = oncePerRun((run): readonly AnsweredCall[] =>
  raftCalls(run)
    .filter((call): call is AnsweredCall => call.replied !== undefined)
    .sort((a, b) => a.replied - b.replied),
);

/** The sets of servers that call each other. */
export const raftGroups = oncePerRun((run): readonly (readonly number[])[] => {
  const groups = new Map<number, readonly number[]>();
  for (const { from, to } of raftCalls(run)) {
    if (groups.get(from)?.includes(to)) continue;
    const joined = [...new Set([...(groups.get(from) ?? [from]), ...(groups.get(to) ?? [to])])].sort((a, b) => a - b);
    for (const node of joined) groups.set(node, joined);
  }
  return [...new Set(groups.values())];
});

/** A server and its peers. */
export function groupOf(run: RecordedRun, node: number): readonly number[] {
  return raftGroups(run).find((group) => group.includes(node)) ?? [node];
}

/** The term that the sender of an AppendEntries has at an index; NaN where the call does not say it. */
export function termAt({ index: previous, logTerm, entries }: RaftCall, index: number): number {
  return index === previous ? logTerm : termOfEntry(entries[index - previous - 1]);
}

/** The term of `[term, command]` or `{ term, command }`; NaN for anything else. */
export function termOfEntry(entry: Json | undefined): number {
  if (typeof entry !== 'object' || entry === null) return Number.NaN;
  const term = Array.isArray(entry)
    ? entry[0]
    : (field(entry, 'term') ?? Object.entries(entry).find(([name]) => /term/i.test(name))?.[1]);
  return typeof term === 'number' ? term : Number.NaN;
}

export function commandOfEntry(entry: Json | undefined): Json {
  return (
    (Array.isArray(entry) ? entry[1] : (field(entry, 'command') ?? field(entry, 'cmd') ?? field(entry, 'data'))) ?? null
  );
}

/** A field that holds a number; NaN where there is none. */
export function numberIn(value: Json | undefined, name: string): number {
  const found = field(value, name);
  return typeof found === 'number' ? found : Number.NaN;
}

/** A pre-vote says that it is one, or asks for a term that its sender has not begun. */
function isPreVote(run: RecordedRun, { from, sent, args, method }: RecordedMessage, term: number): boolean {
  const isNamed = /pre/i.test(method) || /"(is)?pre\w*":true/i.test(run.record.texts[args] ?? '');
  return isNamed || term > run.statusAt(from, sent).term;
}
