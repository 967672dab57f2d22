import { withoutType } from '../../lab-test/go-names.ts';
import { isWhole } from '../../lab-test/is-whole.ts';
import { parseMessage } from '../rules/parse-message.ts';

/**
 * Messages that have exactly the names of Figure 2, whose meaning need not be learned. A submission may name its fields as it
 * likes: `learned` reads all other messages.
 */

export interface VoteRequest {
  term: number;
  candidateId: number;
}

export interface AppendRequest {
  term: number;
  /** −1 in the first one, where a log begins with index 0. */
  prevLogIndex: number;
  entries: { term: number }[];
}

const VOTE_REQUEST_FIELDS = ['candidateId', 'lastLogIndex', 'lastLogTerm', 'term'];

export function isVoteRequest(method: string): boolean {
  return withoutType(method) === 'RequestVote';
}

/** The arguments of RequestVote if they are those of Figure 2 and nothing else (so no pre-vote in disguise). */
export function asVoteRequest(method: string, args: string): VoteRequest | undefined {
  if (!isVoteRequest(method)) return undefined;
  const fields = parseMessage(args);
  if (fields === undefined || Object.keys(fields).sort().join() !== VOTE_REQUEST_FIELDS.join()) return undefined;
  const { term, candidateId } = fields;
  return isWhole(term) && isWhole(candidateId) ? { term, candidateId } : undefined;
}

/** Does the reply grant the vote asked for? */
export function isGranted(request: VoteRequest, value: string): boolean {
  const reply = parseMessage(value);
  return reply?.voteGranted === true && reply.term === request.term;
}

/** The answer to a request for a vote, whatever term it names; undefined if the reply does not have the paper's name. */
export function saysWhetherGranted(value: string): boolean | undefined {
  const granted = parseMessage(value)?.voteGranted;
  return typeof granted === 'boolean' ? granted : undefined;
}

/** The arguments of AppendEntries with at least one entry, as far as Figure 2 names them. */
export function asAppendRequest(method: string, args: string): AppendRequest | undefined {
  if (withoutType(method) !== 'AppendEntries' || args.includes('"entries":[]')) return undefined;
  const fields = parseMessage(args);
  if (fields === undefined) return undefined;
  const { term, prevLogIndex, entries } = fields;
  if (!isWhole(term) || !isIndex(prevLogIndex) || !isIndex(fields.leaderCommit) || !Array.isArray(entries))
    return undefined;
  const areEntries = entries.every((entry: unknown) => isWhole((entry as { term?: unknown } | null)?.term));
  return areEntries ? { term, prevLogIndex, entries: entries as { term: number }[] } : undefined;
}

/** Some logs begin with index 0, and end with index −1 while they are empty. */
function isIndex(value: unknown): value is number {
  return value === -1 || isWhole(value);
}

export function isSuccess(request: AppendRequest, value: string): boolean {
  const reply = parseMessage(value);
  return reply?.success === true && reply.term === request.term;
}

/** The index that an InstallSnapshot covers, if the message has the names of Figure 13. */
export function snapshotIndex(method: string, args: string): number | undefined {
  if (withoutType(method) !== 'InstallSnapshot') return undefined;
  const index = parseMessage(args)?.lastIncludedIndex;
  return isWhole(index) ? index : undefined;
}

/** Longer messages carry entries. They are not parsed for their term, which short messages tell as well. */
export const SHORT_MESSAGE_CHARS = 400;

/**
 * The `term` of a short message of Figure 2, request or reply. A RequestVote with further fields may be a pre-vote, which
 * names a term that nobody has entered yet, and so may the reply.
 *
 * @param text the message: the arguments or the reply.
 */
export function messageTerm({ method, args }: { method: string; args: string }, text: string): number | undefined {
  if (text.length > SHORT_MESSAGE_CHARS) return undefined;
  if (!['RequestVote', 'AppendEntries', 'InstallSnapshot'].includes(withoutType(method))) return undefined;
  if (isVoteRequest(method) && asVoteRequest(method, args) === undefined) return undefined;
  const term = parseMessage(text)?.term;
  return isWhole(term) ? term : undefined;
}
