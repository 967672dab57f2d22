import { groupsOf } from '../../base/group-by.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import { type Answer, answerTo, type Call, hidesEntries } from '../../testkit/raft/messages/call.ts';
import { parseMessage } from '../../testkit/raft/messages/parse-message.ts';
import { field } from './describe-step.ts';
import { raftStepsOf } from './raft-steps.ts';

/** An RPC of the paper's Figures 2 and 13. */
export type RaftCall = RecordedMessage & Call & Answer;

/** A call that has got a reply, which may have been lost. */
export type AnsweredCall = RaftCall & { arrived: number; replied: number };

/** The calls between Raft servers, in the order of sending. Pre-votes and messages that cannot be read are left out. */
export const raftCalls = oncePerRun((run): readonly RaftCall[] => {
  const { groups, messages } = raftStepsOf(run);
  const readers = new Map(groups.flatMap(({ servers, reader }) => servers.map((node) => [node, reader])));
  return run.record.messages.flatMap((message, place) => {
    const call = readers.get(message.from)?.read(messages[place]!, 'guessed');
    return call === undefined ? [] : Object.assign(call, message, answerTo(call));
  });
});

/** The calls that were answered, in the order of their replies. */
export const answeredCalls = oncePerRun((run): readonly AnsweredCall[] =>
  raftCalls(run)
    .filter((call): call is AnsweredCall => call.replied !== undefined)
    .sort((a, b) => a.replied - b.replied),
);

/** The kinds of requests of which some may have gone unread. Beside votes that are read, a follower's other requests are pre-votes. */
const unreadKinds = oncePerRun((run): Record<'vote' | 'append', boolean> => {
  const calls = raftCalls(run);
  const { groups, messages } = raftStepsOf(run);
  const read = new Set(calls.map(({ message }) => message));
  const unread = run.record.messages.filter(
    ({ from, to }, place) =>
      !read.has(messages[place]!) && groups.some(({ servers }) => servers.includes(from) && servers.includes(to)),
  );
  const isOfLeader = ({ from, sent }: RecordedMessage) =>
    run.knownRoleAt(from, sent).isLeader && run.step(sent + 1) !== undefined;
  const isPlaceless = calls.every(({ kind, index }) => kind !== 'append' || Number.isNaN(index));
  return {
    vote: !unread.every(isOfLeader) && calls.every(({ kind }) => kind !== 'vote'),
    append:
      unread.some(isOfLeader) ||
      calls.some(hidesEntries) ||
      (isPlaceless && calls.some(({ entries }) => entries.length > 0)),
  };
});

/** Are the requests of candidates understood, or those of leaders? Only then does it mean anything that one is missing. */
export function understands(run: RecordedRun, kind: 'vote' | 'append'): boolean {
  return !unreadKinds(run)[kind];
}

/** The requests for votes among some calls, by candidate and term. */
export function candidaciesIn(calls: readonly RaftCall[]): [RaftCall, ...RaftCall[]][] {
  const votes = calls.filter(({ kind }) => kind === 'vote');
  return groupsOf(votes, ({ from, term }) => `${from} ${term}`);
}

/** The sets of servers that call each other. */
export const raftGroups = oncePerRun((run): readonly (readonly number[])[] => {
  const callers = new Set(raftCalls(run).map(({ from }) => from));
  return raftStepsOf(run).groups.flatMap(({ servers }) => (servers.some((node) => callers.has(node)) ? [servers] : []));
});

/** A server and its peers. */
export function groupOf(run: RecordedRun, node: number): readonly number[] {
  return raftGroups(run).find((group) => group.includes(node)) ?? [node];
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

/** The name that an AppendEntries has for its entries. */
export function entriesField({ message }: RaftCall): string {
  const fields = Object.entries(parseMessage(message.args) ?? {});
  return fields.find(([, value]) => Array.isArray(value) || value === null)?.[0] ?? '';
}
