// What a Raft server does with the entries of its log. A `field` or a `variable` has the student's name.

import { showNumber, showTimes } from '../../../base/show-number.ts';
import type { NodeName } from '../../lab-test/observations/kind.ts';
import { type Entry, type NamedPlace, showEntry, showPlace } from './entries.ts';

/** An entry of the variable `log` that its leader has appended at the index `origin`. */
type Misplaced = { entry: string; index: number; log: string; origin: number };

function showMisplaced({ entry, index, log, origin }: Misplaced): string {
  return `${entry} at index ${index} of ${log}, although it belongs at index ${origin}`;
}

/** An element of a leader's matchIndex, and the last index that this follower has really acknowledged. */
type Match = { variable: string; value: string; follower: NodeName; acknowledged: number; term: number };

function showAcknowledged({ follower, acknowledged, term }: Match): string {
  return `${follower} has acknowledged ${acknowledged > 0 ? `only index ${acknowledged}` : 'nothing'} in term ${term}`;
}

/** An AppendEntries whose commit index lies beyond its last entry. */
type Told = { rpc: string; field: string | undefined; commit: number; last: number };

/** Students choose the names of their RPCs. An abbreviation such as `RPC` is read letter by letter. */
function withArticle(name: string): string {
  return `${/^([AEIOUaeiou]|[FHLMNRSX][A-Z])/.test(name) ? 'an' : 'a'} ${name}`;
}

export const REPLICATION_ACTIONS = {
  'refuses-commands': ({ method, times }: { method: string; times: number }) =>
    `is leader, but returns isLeader false from ${method}() ${showTimes(times)}`,
  'backs-up-singly': ({ follower, from, to }: { follower: NodeName; from: number; to: number }) =>
    `backs up one entry per rejection by ${follower}, from index ${from} to ${to}`,
  'rejects-often': ({
    count,
    rpc,
    field,
    index,
  }: {
    count: number;
    rpc: string;
    field: string | undefined;
    index: number;
  }) => `rejects ${showNumber(count)} ${rpc} with ${field} ${index}`,
  'invents-previous-entry': ({ rpc, field, term }: { rpc: string; field: string | undefined; term: number }) =>
    `sends ${rpc} with ${field} ${term}, although no entry precedes those that it sends`,
  'repeats-rejected-rpc': ({ follower, rpc, times }: { follower: NodeName; rpc: string; times: number }) =>
    `is rejected, and sends ${follower} the same ${rpc} ${showTimes(times)}`,
  'rejects-at-index': ({ rpc, leader, index }: { rpc: string; leader: NodeName; index: number }) =>
    `rejects ${rpc} from ${leader} at index ${index}`,
  'sends-entry': ({ index, term }: { index: number; term: number }) => `sends index ${index} with term ${term}`,
  'gets-entry': ({ index, term, leader }: { index: number; term: number; leader: NodeName }) =>
    `gets index ${index} with term ${term} from ${leader}`,
  'skips-entries': ({ follower, matched, index }: { follower: NodeName; matched: number; index: number }) =>
    `gets a success from ${follower} for its log up to index ${matched}, and goes on after index ${index}`,
  'stays-at-index': ({
    follower,
    matched,
    field,
    index,
  }: {
    follower: NodeName;
    matched: number;
    field: string | undefined;
    index: number;
  }) => `gets a success from ${follower} for its log up to index ${matched}, and keeps sending ${field} ${index}`,
  'sends-only-heartbeats': ({ follower, index }: { follower: NodeName; index: number }) =>
    `sends ${follower} only heartbeats, although index ${index} is committed and ${follower} has not applied it`,
  'does-not-commit': ({
    holders,
    size,
    index,
    field,
    sent,
  }: {
    holders: number;
    size: number;
    index: number;
    field: string | undefined;
    sent: number;
  }) => `knows that ${holders} of ${size} servers have index ${index}, and still sends ${field} ${sent}`,
  'leaves-match-index': ({
    follower,
    matched,
    variable,
    value,
  }: {
    follower: NodeName;
    matched: number;
    variable: string;
    value: number;
  }) => `gets a success from ${follower} for its log up to index ${matched}, and leaves ${variable} at ${value}`,
  'leaves-commit-index': ({
    committed,
    variable,
    value,
  }: {
    committed: number;
    variable: string;
    value: string | undefined;
  }) => `learns that index ${committed} is committed, and leaves ${variable} at ${value}`,
  'applies-late': ({ index, afterMs, committed }: { index: number; afterMs: number; committed: number }) =>
    `applies index ${index}, ${showNumber(afterMs / 1_000)} s after it has learned that index ${committed} is committed`,
  'applies-nothing': ({ committed, applied }: { committed: number; applied: number }) =>
    `learns that index ${committed} is committed, and applies nothing${applied === 0 ? '' : ` after index ${applied}`}`,
  'sends-entries-singly': ({ follower, rpc, lacking }: { follower: NodeName; rpc: string; lacking: number }) =>
    `sends ${follower} one entry per ${rpc}, although that follower is ${showNumber(lacking)} entries behind`,
  'appends-entry': ({ entry, index }: { entry: string; index: number }) => `appends ${entry} at index ${index}`,
  'misplaces-entry': (where: Misplaced) => `stores ${showMisplaced(where)}`,
  'shifts-entry': (where: Misplaced) => `trims its log, and then has ${showMisplaced(where)}`,
  'sends-shifted-entry': ({
    rpc,
    field,
    previous,
    origin,
    index,
  }: {
    rpc: string;
    field: string | undefined;
    previous: number;
    origin: number;
    index: number;
  }) => `sends ${rpc} with ${field} ${previous}, so that its entry at index ${origin} arrives as index ${index}`,
  'obeys-stale-rpc': ({ rpc, stale, term }: { rpc: string; stale: number; term: number }) =>
    `changes its log for a stale ${rpc} from term ${stale} while in term ${term}`,
  'acknowledges-unstored': ({ index, log, length }: { index: number; log: string; length: number }) =>
    `acknowledges index ${index}, but leaves ${log} at length ${length}`,
  'keeps-older-tail': ({ term, kept, log }: { term: number; kept: number; log: string }) =>
    `stores an entry of term ${term}, and keeps one of term ${kept} after it in ${log}`,
  'keeps-conflict': ({ index, term, kept }: { index: number; term: number; kept: number }) =>
    `acknowledges index ${index} of term ${term}, but keeps an entry of term ${kept} there`,
  'restarts-with': ({ variable, value }: { variable: string; value: string }) => `restarts with ${variable} ${value}`,
  'changes-after-save': ({ variable, from, to }: { variable: string; from: string; to: string }) =>
    `changes ${variable} from ${from} to ${to}, but saves its state only before that`,
  'restores-other-value': ({ variable, value, saved }: { variable: string; value: string; saved: string }) =>
    `restarts with ${variable} ${value}, although it was ${saved} after its last step that saved the state`,
  'saves-state': ({ variable, value }: { variable: string; value: string }) =>
    `saves its state, and then has ${variable} ${value}`,
  'drops-entries-as-leader': ({ last, log }: { last: number; log: string }) =>
    `drops the entries up to index ${last} from ${log} while it is the leader`,
  'appends-unpersisted': () => 'appends to its log, and does not persist that',
  'keeps-match-as-leader': (match: Match) =>
    `becomes leader and leaves ${match.variable} at ${match.value}, although ${showAcknowledged(match)}`,
  'overcounts-match': (match: Match & { isRejected: boolean }) =>
    `sets ${match.variable} to ${match.value}${match.isRejected ? ' on a rejection' : ''}, although ${showAcknowledged(match)}`,
  'appends-as-new-leader': () => 'becomes leader, and changes its log',
  'applies-command': ({ command, index }: { command: string; index: number }) => `applies ${command} at index ${index}`,
  'applies-on-minority': ({ index, lacking, size }: { index: number; lacking: number; size: number }) =>
    `applies index ${index}, which ${lacking} of ${size} servers have never received`,
  'applies-entry': ({ entry }: { entry: Entry }) => `applies ${showEntry(entry)}`,
  'applies-index': ({ index }: { index: number }) => `applies index ${index}`,
  'applies-out-of-order': ({ index, last }: { index: number; last: number }) =>
    `applies index ${index} ${last === 0 ? 'first' : `after index ${last}`}`,
  'calls-committed': ({ index }: { index: number }) => `calls index ${index} committed`,
  'commits-entry': ({ entry }: { entry: Entry }) => `commits ${showEntry(entry)}`,
  'counts-stale-acknowledgment': ({ stale, index, term }: { stale: number; index: number; term: number }) =>
    `counts a stale acknowledgment from term ${stale} for index ${index} in term ${term}`,
  'applies-uncommitted': ({ index, told }: { index: number; told: Told | undefined }) =>
    `applies index ${index}, although no leader has told it that its entry there is committed${told ? `: the ${told.rpc} with ${told.field} ${told.commit} ends at index ${told.last}` : ''}`,
  'keeps-tail': ({ kept }: { kept: Entry }) => `replaces a conflicting entry, but keeps ${showEntry(kept)} after it`,
  'sends-wrong-term': ({
    rpc,
    place,
    said,
    term,
  }: {
    rpc: string;
    place: NamedPlace | undefined;
    said: Entry;
    term: number;
  }) =>
    `sends ${rpc} with ${place ? showPlace(place) : `an entry of term ${said.term} for index ${said.index}`}, although its entry at index ${said.index} has term ${term}`,
  'accepts-stale-rpc': ({ rpc, stale, term }: { rpc: string; stale: number; term: number }) =>
    `accepts a stale ${rpc} from term ${stale} while in term ${term}`,
  acknowledges: ({ entry, leader }: { entry: Entry; leader: NodeName }) =>
    `acknowledges ${showEntry(entry)} to ${leader}`,
  'accepts-mismatch': ({ rpc, place, own }: { rpc: string; place: NamedPlace; own: Entry | undefined }) =>
    `accepts ${rpc} with ${showPlace(place)}, although ${own ? `its entry at index ${own.index} has term ${own.term}` : 'it has never received that entry'}`,
  'keeps-tail-after': ({ isSnapshot, kept, after }: { isSnapshot: boolean; kept: Entry; after: Entry }) =>
    `${isSnapshot ? 'installs a snapshot that conflicts with its log' : 'replaces a conflicting entry'}, but keeps ${showEntry(kept)} after ${showEntry(after)}`,
  'forgets-entry': ({ entry }: { entry: Entry }) => `restarts without ${showEntry(entry)}, which it had acknowledged`,
  'truncates-without-conflict': ({ index, rpc, last }: { index: number; rpc: string; last: number }) =>
    `removes index ${index} from its log because of ${withArticle(rpc)} that ends at index ${last}, although no entry conflicts`,
  'promises-other-index': ({ promised, command, index }: { promised: number; command: string; index: number }) =>
    `returns index ${promised} for ${command}, which is applied at index ${index}`,
  starts: ({ expected }: { expected: number }) => `starts, and its service expects index ${expected}`,
  'applies-last': ({ index }: { index: number }) => `applies index ${index}, and nothing after it`,
  'sends-same-again': ({ to, rpc }: { to: NodeName; rpc: string }) => `sends ${to} the same ${rpc} again`,
  'rejects-first': ({ rpc, from, count }: { rpc: string; from: NodeName; count: number }) =>
    `rejects ${rpc} from ${from}, the first of ${showNumber(count)} times`,
  'rejects-again': ({
    rpc,
    isSame,
    from,
    earlier,
  }: {
    rpc: string;
    isSame: boolean;
    from: NodeName;
    earlier: number;
  }) => `rejects ${isSame ? 'the same ' : ''}${rpc} from ${from} again, after ${showNumber(earlier)} rejections`,
};
