import { withoutType } from '../../lab-test/go-names.ts';
import { isWhole } from '../../lab-test/is-whole.ts';
import { type Call, type CallKind, callOf, type Meanings, NO_MEANINGS, type SenderRole } from './call.ts';
import { isShort, type Message } from './message.ts';
import { type Fields, numberAt, parseMessage } from './parse-message.ts';

export type RaftMethod = 'RequestVote' | 'AppendEntries' | 'InstallSnapshot';

const KINDS: Readonly<Record<RaftMethod, CallKind>> = {
  RequestVote: 'vote',
  AppendEntries: 'append',
  InstallSnapshot: 'snapshot',
};

const TERMS: Meanings = { ...NO_MEANINGS, term: 'term', replyTerm: 'term' };

/** The fields of Figures 2 and 13. */
const NAMES: Record<CallKind, Meanings> = {
  vote: { ...TERMS, index: 'lastLogIndex', logTerm: 'lastLogTerm', yes: 'voteGranted' },
  append: {
    ...TERMS,
    index: 'prevLogIndex',
    logTerm: 'prevLogTerm',
    commit: 'leaderCommit',
    entryTerm: 'term',
    yes: 'success',
  },
  snapshot: { ...TERMS, index: 'lastIncludedIndex', logTerm: 'lastIncludedTerm' },
};

/** Longer replies carry data, and refuse nothing. */
const REFUSAL_CHARS_MAX = 200;

const VOTE_FIELDS = 'candidateId,lastLogIndex,lastLogTerm,term';

/** The RPC of the paper whose name a method has. */
export function namedMethod(method: string): RaftMethod | undefined {
  const name = withoutType(method);
  return Object.hasOwn(KINDS, name) ? (name as RaftMethod) : undefined;
}

/** The same for a message, whatever its fields are. */
export function namedKind({ method }: Message): CallKind | undefined {
  const name = namedMethod(method);
  return name && KINDS[name];
}

/** Reads those fields of a request that have the paper's names. A leader's request may lack any of them, even the term. */
export function readNames(message: Message, role?: SenderRole): Call | undefined {
  const kind = namedKind(message);
  if (kind === undefined || role === (kind === 'vote' ? 'leader' : 'candidate')) return undefined;
  const fields = parseMessage(message.args);
  if (fields === undefined || (kind === 'vote' && !isPlainVote(fields))) return undefined;
  const names = NAMES[kind];
  return callOf(message, {
    kind,
    certainty: 'named',
    names,
    term: isWhole(fields.term) ? fields.term : Number.NaN,
    candidateId: numberAt(fields, 'candidateId'),
    index: numberAt(fields, names.index),
    logTerm: numberAt(fields, names.logTerm),
    entries: kind === 'append' && hasEntries(message, fields) ? (fields.entries as unknown[]) : [],
    leaderCommit: numberAt(fields, names.commit),
  });
}

/** The `term` of a short reply. The reply to a pre-vote has none, because it may name a term that nobody has entered yet. */
export function namedReplyTerm(message: Message, value: string): number | undefined {
  const kind = isShort(value) ? namedKind(message) : undefined;
  if (kind === undefined || (kind === 'vote' && readNames(message) === undefined)) return undefined;
  const term = parseMessage(value)?.term;
  return isWhole(term) ? term : undefined;
}

/** Tells whether a request of any name has the fields of RequestVote, and its reply says `voteGranted` in the same term. */
export function hasFieldsOfGrant({ args }: Message, value: string): boolean {
  const [request, reply] = [parseMessage(args), parseMessage(value)];
  return request !== undefined && isPlainVote(request) && reply?.voteGranted === true && reply.term === request.term;
}

/** A RequestVote with any further field may be a pre-vote. */
function isPlainVote(fields: Fields): boolean {
  return Object.keys(fields).sort().join() === VOTE_FIELDS && isWhole(fields.term) && isWhole(fields.candidateId);
}

/** Entries are read only if the index and the term of each are certain. */
function hasEntries({ args }: Message, { term, prevLogIndex, leaderCommit, entries }: Fields): boolean {
  return (
    isWhole(term) &&
    isIndex(prevLogIndex) &&
    isIndex(leaderCommit) &&
    Array.isArray(entries) &&
    !args.includes('"entries":[]') &&
    entries.every((entry: unknown) => numberAt(entry, 'term') >= 0)
  );
}

/** Some logs begin with index 0, and end with index −1 while they are empty. */
function isIndex(value: unknown): value is number {
  return value === -1 || isWhole(value);
}

/**
 * The request of Raft that a reply refuses; undefined for any other reply. A reply without the fields of Figure 2 refuses if all its
 * flags are false.
 */
export function refusedRequest(method: string, reply: string): RaftMethod | undefined {
  if (reply.length > REFUSAL_CHARS_MAX || !reply.includes('false')) return undefined;
  const [, flag = String(reply.includes('true'))] = /"(?:success|voteGranted)":\s*(true|false)/i.exec(reply) ?? [];
  const name = flag === 'false' ? namedMethod(method) : undefined;
  return name === 'InstallSnapshot' ? undefined : name;
}
