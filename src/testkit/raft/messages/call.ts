import { withoutType } from '../../lab-test/go-names.ts';
import type { Message } from './message.ts';
import { numberAt, parseMessage } from './parse-message.ts';

/**
 * How sure the reading of a message is, from the surest to the least sure. The README has the evidence for each.
 *
 * - `named`: the message has the names of the paper.
 * - `learned`: the servers' behaviour allows only this reading.
 * - `likely`: it is the only reading that fits, but the servers' behaviour has not confirmed it.
 * - `guessed`: it is the reading that fits best, and similar names may have decided. No point may depend on it.
 */
const CERTAINTIES = ['named', 'learned', 'likely', 'guessed'] as const;
export type ReadingCertainty = (typeof CERTAINTIES)[number];

export type CallKind = 'vote' | 'append' | 'snapshot';

/** The role in which a server sends a request: RequestVote is a candidate's, and the other two are a leader's. */
export type SenderRole = 'candidate' | 'leader';

/** The names of the fields that have the paper's meanings. Undefined: no field is known to have that meaning. */
export interface Meanings {
  term: string | undefined;
  /** `lastLogIndex`, `prevLogIndex` or `lastIncludedIndex`. */
  index: string | undefined;
  /** The term of the entry at that index. */
  logTerm: string | undefined;
  commit: string | undefined;
  entryTerm: string | undefined;
  replyTerm: string | undefined;
  /** The field of the reply that means yes, and its value then. */
  yes: string | undefined;
  yesValue: boolean | number;
  /** The index and the commit index that stand for an empty log: −1, 0 or 1. */
  zero: number;
  commitZero: number;
  /** True once index 0 has stood for an empty log. */
  hasZero: boolean;
}

export const NO_MEANINGS: Meanings = {
  term: undefined,
  index: undefined,
  logTerm: undefined,
  commit: undefined,
  entryTerm: undefined,
  replyTerm: undefined,
  yes: undefined,
  yesValue: true,
  zero: 0,
  commitZero: 0,
  hasZero: false,
};

/** A request of the paper's Figures 2 and 13. A number that was not read is NaN, so that no comparison with it holds. */
export interface Call {
  kind: CallKind;
  certainty: ReadingCertainty;
  message: Message;
  /** `AppendEntries`, or whatever the program calls it. */
  name: string;
  names: Meanings;
  term: number;
  /** For a vote: the field of that name, or else the sender's position in its group. */
  candidateId: number;
  /** `lastLogIndex`, `prevLogIndex` or `lastIncludedIndex`. A guess converts it to a log whose first entry has index 1. */
  index: number;
  /** The difference to the index in the message. */
  zero: number;
  /** The term of the entry at that index. */
  logTerm: number;
  entries: readonly unknown[];
  /** The index of the last entry that the call vouches for. */
  lastIndex: number;
  leaderCommit: number;
}

export interface Answer {
  replyTerm: number;
  /** `voteGranted` or `success`; undefined: the reply does not say. */
  isAccepted: boolean | undefined;
}

type Reading = Pick<Call, 'kind' | 'certainty' | 'term'> & Partial<Omit<Call, 'message' | 'name' | 'lastIndex'>>;

export function callOf(message: Message, reading: Reading): Call {
  const { index = Number.NaN, entries = [] } = reading;
  return {
    kind: reading.kind,
    certainty: reading.certainty,
    message,
    name: withoutType(message.method),
    names: reading.names ?? NO_MEANINGS,
    term: reading.term,
    candidateId: reading.candidateId ?? Number.NaN,
    index,
    zero: reading.zero ?? 0,
    logTerm: reading.logTerm ?? Number.NaN,
    entries,
    lastIndex: index + entries.length,
    leaderCommit: reading.leaderCommit ?? Number.NaN,
  };
}

export function isSureEnough({ certainty }: Call, needed: ReadingCertainty): boolean {
  return CERTAINTIES.indexOf(certainty) <= CERTAINTIES.indexOf(needed);
}

/** The reply to a call, as far as the names of its fields are known. */
export function answerTo({ message, names, certainty }: Call, value = message.reply ?? ''): Answer {
  const reply = parseMessage(value);
  const flag = names.yes === undefined ? undefined : reply?.[names.yes];
  // The paper's names prove nothing about a code such as 1, which may mean yes or no.
  const isAnswer = certainty === 'named' ? typeof flag === 'boolean' : flag !== undefined;
  return {
    replyTerm: numberAt(reply, names.replyTerm),
    isAccepted: isAnswer ? flag === names.yesValue : undefined,
  };
}

/** Does the reply say yes, in the term of the call? */
export function isAcceptedInTerm(call: Call, value: string): boolean {
  const { isAccepted, replyTerm } = answerTo(call, value);
  return isAccepted === true && replyTerm === call.term;
}

/**
 * May a yes stand for only some of the call's entries? Like etcd, a follower may answer a call that begins before its commitIndex
 * with that index, and store nothing.
 *
 * @param committed the greatest index that is committed, if that is known.
 */
export function mayBePartial(
  { message, names, index, lastIndex }: Call,
  committed: number = Number.POSITIVE_INFINITY,
): boolean {
  return Object.entries(parseMessage(message.reply ?? '') ?? {}).some(
    ([name, value]) =>
      name !== names.replyTerm && typeof value === 'number' && value > index && value < lastIndex && value <= committed,
  );
}

/** May a request carry entries that are not read, because they lie within another struct? */
export function hidesEntries({ kind, message }: Call): boolean {
  const isStruct = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);
  return kind === 'append' && Object.values(parseMessage(message.args) ?? {}).some(isStruct);
}

/** The term that a call gives for an index; NaN where it gives none. */
export function termIn(call: Call, index: number): number {
  return index === call.index ? call.logTerm : numberAt(call.entries[index - call.index - 1], call.names.entryTerm);
}
