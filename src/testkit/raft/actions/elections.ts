// What a Raft server does about terms, votes and leadership.

import { showNumber, showTimes } from '../../../base/show-number.ts';
import type { NodeName } from '../../lab-test/observations/kind.ts';
import { showUnsaved, type Unsaved } from '../observations/votes.ts';
import { type Entry, type NamedPlace, showEntry, showPlace } from './entries.ts';

/** The message from which a server has learned a term. */
type Source = { rpc: string; isReply: boolean };

function showSource({ rpc, isReply }: Source): string {
  return isReply ? `a reply to ${rpc}` : rpc;
}

export const ELECTION_ACTIONS = {
  'receives-own-rpc': ({ rpc }: { rpc: string }) => `receives its own ${rpc}, and steps down`,
  'sends-to-itself': ({ rpc }: { rpc: string }) => `sends ${rpc} to itself`,
  'starts-election-as-leader': () => 'starts an election, although it is leader',
  'ignores-term-of-reply': ({ seen, from, term }: { seen: number; from: NodeName; term: number }) =>
    `sees term ${seen} in a reply from ${from}, but stays in term ${term}`,
  'ignores-term-of-request': ({ rpc, seen, term }: { rpc: string; seen: number; term: number }) =>
    `answers ${rpc} of term ${seen}, but stays in term ${term}`,
  'rejects-without-term': ({ term, rpc, reply }: { term: number; rpc: string; reply: string }) =>
    `is in term ${term}, but rejects ${rpc} with the reply ${reply}`,
  'starts-elections-hastily': ({ times, ms }: { times: number; ms: number }) =>
    `starts an election ${showTimes(times)} less than ${ms} ms after the previous one`,
  'asks-with-log-term': ({ field, term }: { field: string; term: number }) => `asks for votes with ${field} ${term}`,
  'denies-vote': ({ candidate, term }: { candidate: NodeName; term: number }) =>
    `denies its vote to ${candidate}, whose log is up-to-date, although it has not voted in term ${term}`,
  'asks-in-turn': ({ awaited, unasked }: { awaited: NodeName; unasked: NodeName }) =>
    `waits for the vote of ${awaited}, and does not ask ${unasked} meanwhile`,
  'splits-vote': ({ rival, splits, terms }: { rival: NodeName; splits: number; terms: number }) =>
    `starts an election at nearly the same time as ${rival}: the vote is split in ${splits} of the last ${terms} terms`,
  'starts-election': ({ term }: { term: number }) => `starts an election for term ${term}`,
  'enters-term': ({ term }: { term: number }) => `enters term ${term}`,
  'changes-vote': ({
    variable,
    from,
    to,
    term,
  }: {
    variable: string;
    from: string;
    to: string;
    term: number | undefined;
  }) => `changes ${variable} from ${from} to ${to} within term ${term}`,
  'is-leader-too': ({ term }: { term: number }) => `is leader of term ${term}, too`,
  'is-leader': ({ term }: { term: number }) => `is leader of term ${term}`,
  'leads-without-entry': ({ term, entry }: { term: number; entry: Entry }) =>
    `becomes leader of term ${term} without ${showEntry(entry)}`,
  'does-not-lead': ({ votes, size, term }: { votes: number; size: number; term: number }) =>
    `has ${votes} of ${size} votes in term ${term}, but does not report that it is leader`,
  'waits-while-rejecting': ({ isVote, from, rpc }: { isVote: boolean; from: NodeName; rpc: string }) =>
    `${isVote ? `denies ${from} its vote` : `rejects ${rpc} from a stale leader`}, and never starts an election while such RPCs keep arriving`,
  'never-sends': ({ isAtStart }: { isAtStart: boolean }) => `${isAtStart ? 'starts and ' : ''}never sends an RPC`,
  'starts-no-election': ({
    sinceMs,
    isDeposed,
    hasRunAsLeader,
  }: {
    sinceMs: number;
    isDeposed: boolean;
    hasRunAsLeader: boolean;
  }) =>
    `has started no election since ${isDeposed ? 'it was deposed at ' : ''}${showNumber(sinceMs, 0)} ms${hasRunAsLeader ? '; its election code last ran while it was leader' : ''}`,
  'deposes-leader': ({ afterMs }: { afterMs: number }) =>
    `starts an election ${showNumber(afterMs)} ms after the last RPC from its leader`,
  'leads-silently': ({ ms, awaited }: { ms: number; awaited: { from: NodeName; rpc: string } | undefined }) =>
    `sends nothing for ${(ms / 1000).toFixed(1)} s as leader${awaited ? `, while it waits for ${awaited.from} to reply to ${awaited.rpc}` : ''}`,
  'forgets-term': ({ term, before }: { term: number; before: number }) =>
    `restarts, and is back in term ${term}, although it was in term ${before}`,
  'lowers-term': ({ before, term, source }: { before: number; term: number; source: Source }) =>
    `goes back from term ${before} to term ${term} because of ${showSource(source)}`,
  'remains-leader': ({ term, source, elected }: { term: number; source: Source; elected: number }) =>
    `adopts term ${term} from ${showSource(source)} but remains leader, although it was elected for term ${elected}`,
  'sends-unelected': ({ rpc, term }: { rpc: string; term: number }) =>
    `sends ${rpc} with term ${term}, although it was not elected in that term`,
  'leads-with-few-votes': ({ term, votes, size }: { term: number; votes: number; size: number }) =>
    `becomes leader in term ${term} with ${votes} of ${size} votes`,
  'votes-by-standing': ({ term }: { term: number }) => `asks for votes in term ${term}, and so votes for itself`,
  'claims-wrong-log': ({ place, acknowledged }: { place: NamedPlace; acknowledged: Entry | undefined }) =>
    `asks for votes with ${showPlace(place)}, although ${acknowledged ? `it has acknowledged ${showEntry(acknowledged)}` : 'its log has no such entry'}`,
  'grants-stale-request': ({ stale, term }: { stale: number; term: number }) =>
    `grants a stale request from term ${stale} while in term ${term}`,
  'votes-again': ({ candidate, term }: { candidate: NodeName; term: number }) =>
    `also votes for ${candidate} in term ${term}`,
  'votes-for-stale-log': ({ candidate, theirs, own }: { candidate: NodeName; theirs: Entry | undefined; own: Entry }) =>
    `votes for ${candidate}, whose log ${theirs ? `ends with ${showEntry(theirs)}` : 'is empty'}, although it has ${showEntry(own)}`,
  votes: ({ candidate, term }: { candidate: NodeName; term: number }) => `votes for ${candidate} in term ${term}`,
  'forgets-vote': ({ candidate, term }: { candidate: NodeName; term: number }) =>
    `restarts, and has forgotten its vote for ${candidate} in term ${term}`,
  'counts-stale-vote': ({ stale, term }: { stale: number; term: number }) =>
    `counts a stale vote from term ${stale} in the election for term ${term}`,
  'counts-vote-twice': ({ voter, term }: { voter: NodeName; term: number }) =>
    `counts the vote of ${voter} twice in term ${term}`,
  'hides-entry': ({ place, entry }: { place: NamedPlace; entry: Entry }) =>
    `asks for votes with ${showPlace(place)}, although its log has ${showEntry(entry)}`,
  'steps-down': () => 'steps down as leader',
  'votes-for': ({ candidate }: { candidate: NodeName }) => `votes for ${candidate}`,
  'becomes-leader': ({ term }: { term: number }) => `becomes leader in term ${term}`,
  'becomes-leader-too': ({ term }: { term: number }) => `becomes leader in term ${term}, too`,
  'sends-as-leader': ({ term }: { term: number }) => `sends a leader’s request with term ${term}`,
  'sends-as-leader-too': ({ term }: { term: number }) => `sends a leader’s request with term ${term}, too`,
  'hears-of': ({ unsaved }: { unsaved: Unsaved }) => `hears of ${showUnsaved(unsaved)}`,
  'replies-unsaved': ({ unsaved }: { unsaved: Unsaved }) => `replies, and has not persisted ${showUnsaved(unsaved)}`,
  'is-in-term': ({ term }: { term: number }) => `is in term ${term}`,
  'asks-for-votes': ({ term }: { term: number }) => `asks for votes in term ${term}`,
};
