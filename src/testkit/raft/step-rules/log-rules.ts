import type { Action } from '../../lab-test/actions/action.ts';
import { answerTo, type Call, mayBePartial, termIn } from '../messages/call.ts';
import type { Step } from '../messages/step.ts';
import { EMPTY, type GroupModel, placeOf, type Tip } from './group-model.ts';
import { marksIn } from './marks.ts';

/** The rules of Figures 2 and 13 about the contents of logs. */

/** A saved state that shrinks by less may only have a shorter `votedFor`. */
const ENTRY_CHARS_MIN = 6;

/** Checks a leader's request against the leader's own log, before any follower can be blamed for its answer. */
export function checkRequest(group: GroupModel, step: Step, call: Call): void {
  const leadership = group.leaderships.get(call.term);
  if (leadership?.leader !== step.node) return;
  const { index, lastIndex, entries, term, names } = call;
  group.isBlind ||= Number.isNaN(index) && (entries.length > 0 || call.kind === 'snapshot');
  const isWrong = (at: number) => at > 0 && Math.abs(termIn(call, at) - group.termAt(term, at)) > 0;
  const wrong = [index, index + 1, lastIndex].find(isWrong);
  if (wrong !== undefined) blameRequest(group, step, call, wrong);
  if (entries.length === 0 || !(lastIndex > leadership.sent)) return;
  for (let at = Math.max(index, leadership.sent, leadership.base?.index ?? 0) + 1; at <= lastIndex; at++) {
    const [mark] = marksIn(JSON.stringify(entries[at - index - 1]) ?? '');
    if (mark !== undefined) leadership.marks.set(at, mark);
  }
  leadership.sent = lastIndex;
  if (names.index !== undefined) group.server(step.node).last = group.entryAt(term, lastIndex);
}

function blameRequest(group: GroupModel, step: Step, call: Call, index: number): void {
  const server = group.server(step.node);
  const leadership = group.leaderships.get(call.term);
  const said = { index, term: termIn(call, index) };
  const known = group.entryAt(call.term, index);
  const candidacy = server.candidacies.get(call.term);
  const indices = [1, Number.POSITIVE_INFINITY] as const;
  // An older entry that the server may well have, beyond the end of the log that it claimed as a candidate.
  const wasHidden = known.term === call.term && group.has(said, said) && (server.reached.get(said.term) ?? 0) >= index;
  if (wasHidden && candidacy !== undefined && leadership !== undefined && index > call.index) {
    const what: Action = { kind: 'hides-entry', place: placeOf(candidacy.call), entry: said };
    const field = candidacy.call.names.index;
    group.suspect({ ...step, event: candidacy.event }, 'raft.election-restriction/true-vote-request', what, {
      indices,
      ...(field && { field }),
    });
    leadership.base = said;
    return;
  }
  const field = index === call.index ? call.names.logTerm : undefined;
  const place = field === undefined ? undefined : placeOf(call);
  group.suspect(
    step,
    said.term <= 0 && server.hasSnapshot
      ? 'raft.follows-paper/snapshot-term'
      : 'raft.state-machine-safety/true-append-request',
    { kind: 'sends-wrong-term', rpc: call.name, place, said, term: known.term },
    // Some programs fill these fields only if there are entries.
    { indices, isSure: call.entries.length > 0 || call.kind === 'snapshot', ...(field && { field }) },
  );
}

/** A leader's request has reached a server. This comes before the step's replies. */
export function checkArrival(group: GroupModel, step: Step, call: Call, sizeBefore: number): void {
  const server = group.server(step.node);
  if (call.term >= server.heard) {
    const shared = group.shared(server.least, call.term);
    if (shared.index < server.least.index) {
      server.least = shared;
      server.shorter = undefined;
      server.leastSince = undefined;
    }
    server.heard = call.term;
  }
  if (call.kind === 'snapshot') {
    server.snapshot = { call, event: step.event };
    server.trimmed = Math.max(server.trimmed, call.index || 0);
  }
  const isRefused = step.replies.includes(call.message) && answerTo(call).isAccepted === false;
  if (isRefused) return;
  group.reach(server, call.term, call.kind === 'snapshot' ? 0 : call.index, call.lastIndex);
  if (call.kind === 'snapshot' && step.snapshot !== undefined) checkTail(group, step, call);
  if (!(call.lastIndex < server.least.index) || call.term < server.term) return;
  const isSaved = group.isSaved(server, server.least);
  // A server that saves its log would have saved a shorter one.
  if (isSaved && step.saved === undefined && !step.shortensLog) return;
  server.shorter = { call, event: step.event };
  if (step.saved === undefined && !step.shortensLog) return;
  const hasShrunk = step.shortensLog || sizeBefore - (step.saved?.size ?? sizeBefore) >= ENTRY_CHARS_MIN;
  // A snapshot shrinks the state, too, and so may the end of entries that were never acknowledged.
  const isOnlyCause =
    step.snapshot === undefined &&
    step.taken === undefined &&
    call.kind === 'append' &&
    group.has(server.least, server.last);
  if (isSaved === false) blameCut(group, step.node, true);
  else if (isSaved === undefined && hasShrunk && isOnlyCause) blameCut(group, step.node, true, server.isCompacting);
}

/** Checks the answer to a leader's request. */
export function checkFollower(group: GroupModel, step: Step, call: Call): void {
  const { node, event } = step;
  const server = group.server(node);
  const arrival = group.arrivals.get(call.message);
  const leadership = group.leaderships.get(call.term);
  const { isAccepted, replyTerm } = answerTo(call);
  if (arrival === undefined || leadership === undefined || replyTerm > call.term) return;
  const previous = group.entryAt(call.term, call.index);
  if (isAccepted === false) {
    const isHeld = call.logTerm === previous.term && group.has(arrival.least, previous) && call.term >= arrival.term;
    if (isHeld && previous.index > server.trimmed && group.has(server.least, previous)) blameRefusal(group, step, call);
    return;
  }
  if (isAccepted && call.term < arrival.term) {
    const what: Action = { kind: 'accepts-stale-rpc', rpc: call.name, stale: call.term, term: arrival.term };
    const indices = [call.index + 1, Number.POSITIVE_INFINITY] as const;
    group.suspect(step, 'raft.follows-paper/refuse-old-term', what, { indices, isSure: call.entries.length > 0 });
  }
  if (isAccepted && call.kind === 'append' && !checkMatch(group, step, call) && call.entries.length === 0) return;
  if (Number.isNaN(call.lastIndex) || node === leadership.leader) return;
  leadership.acknowledged.set(node, Math.max(call.lastIndex, leadership.acknowledged.get(node) ?? 0));
  const entry = group.entryAt(call.term, call.lastIndex);
  const isNews = call.entries.length > 0 && entry.index > server.least.index && entry.term > 0;
  if (!isAccepted || !isNews || server.heard !== call.term || mayBePartial(call, group.committed.index)) return;
  checkTail(group, step, call);
  if (server.least.term !== entry.term) group.narrow(server, entry);
  server.least = entry;
  if (!group.has(server.last, entry)) server.last = entry;
  server.shorter = undefined;
  server.leastSince = { node, event, action: { kind: 'acknowledges', entry, leader: group.name(call.message.from) } };
}

/** A follower accepts an AppendEntries. @returns false if it cannot have the entry before the new ones. */
export function checkMatch(group: GroupModel, step: Step, call: Call): boolean {
  const server = group.server(step.node);
  const arrival = group.arrivals.get(call.message);
  // A handler that answers later may have waited for the entries that were missing.
  if (arrival?.event !== step.event || arrival.mayMatch) return true;
  const { last } = server;
  const own = call.index > last.index ? undefined : { index: call.index, term: group.termAt(last.term, call.index) };
  group.suspect(
    step,
    'raft.state-machine-safety/match-previous',
    { kind: 'accepts-mismatch', rpc: call.name, place: placeOf(call), own },
    {
      indices: [group.shared(last, call.term).index + 1, Number.POSITIVE_INFINITY],
      // A heartbeat that nobody draws conclusions from need not be checked.
      isSure: call.entries.length > 0,
    },
  );
  return false;
}

/** Entries that follow a conflicting one must go with it. */
function checkTail(group: GroupModel, step: Step, call: Call): void {
  const server = group.server(step.node);
  const { last } = server;
  if (!(group.shared(last, call.term).index < Math.min(last.index, call.lastIndex))) return;
  server.conflictIn = step.event;
  const mark = group.markOf(last);
  if (last.index <= call.lastIndex || mark === undefined || !group.isSaved(server, last)) return;
  // A service's value may also be in its snapshot. A command that was submitted again is in the log twice, and `command 1` is a part of `command 12`.
  const all = [...group.leaderships.values()].flatMap(({ marks }) => [...marks.values()]);
  if (all.filter((other) => other.includes(mark)).length > 1) return;
  const isSnapshot = call.kind === 'snapshot';
  const rule = isSnapshot ? 'raft.state-machine-safety/discard-for-snapshot' : 'raft.state-machine-safety/truncate-all';
  const what: Action = {
    kind: 'keeps-tail-after',
    isSnapshot,
    kept: last,
    after: group.entryAt(call.term, call.lastIndex),
  };
  group.suspect(step, rule, what, { indices: [1, last.index], isSure: !mark.startsWith('x') });
}

function blameRefusal(group: GroupModel, step: Step, call: Call): void {
  const server = group.server(step.node);
  const isCut = (server.shorter?.call.lastIndex ?? Number.NaN) < call.index;
  // A snapshot may shift the entries after it, so that the last one is still saved, but at another index.
  if (isCut && server.shorter?.call.kind === 'snapshot') blameCut(group, step.node, true);
  else if (group.isSaved(server, server.least) === true) server.least = EMPTY;
  else if (server.restartedIn > (server.leastSince?.event ?? Number.NaN)) blameRestart(group, step.node, false);
  else if (isCut) blameCut(group, step.node, false);
}

/** A server restarts. */
export function checkRestart(group: GroupModel, step: Step): void {
  const server = group.server(step.node);
  if (group.isSaved(server, server.least) === false) blameRestart(group, step.node, true);
}

/**
 * A server acts as if it lacked an entry that it has acknowledged. Blames the step that lost the entry.
 *
 * @param end the end of the server's log, if the server has told it.
 * @returns false if no such step is known, and the server seems to have the entry still.
 */
export function blameLoss(group: GroupModel, { node }: Step, end: Tip | undefined): boolean {
  const server = group.server(node);
  const isSaved = group.isSaved(server, server.least);
  const hasRestarted = server.restartedIn > (server.leastSince?.event ?? Number.NaN);
  const isCut = end !== undefined && server.shorter?.call.lastIndex === end.index;
  const isGone =
    end === undefined ? isSaved === false || server.saved === undefined : isSaved !== true || end === EMPTY;
  if (isCut && isSaved !== true) blameCut(group, node, true);
  else if (hasRestarted && isGone) blameRestart(group, node, true);
  else return false;
  return true;
}

function blameRestart(group: GroupModel, node: number, isSure: boolean): void {
  const server = group.server(node);
  const { least, leastSince, restartedIn } = server;
  const what: Action = { kind: 'forgets-entry', entry: least };
  const basis = leastSince ? [leastSince] : [];
  group.suspect({ node, event: restartedIn }, 'raft.persist-before-reply', what, {
    indices: [1, least.index],
    basis,
    isSure,
  });
  server.least = EMPTY;
}

function blameCut(group: GroupModel, node: number, isSure: boolean, mayBeCompaction = false): void {
  const server = group.server(node);
  const { least, leastSince, shorter } = server;
  if (shorter === undefined) return;
  const { call, event } = shorter;
  group.suspect(
    { node, event },
    call.kind === 'snapshot'
      ? 'raft.leader-completeness/keep-after-snapshot'
      : 'raft.leader-completeness/truncate-on-conflict',
    { kind: 'truncates-without-conflict', index: least.index, rpc: call.name, last: call.lastIndex },
    { indices: [call.lastIndex + 1, least.index], basis: leastSince ? [leastSince] : [], isSure, mayBeCompaction },
  );
  server.least = call.lastIndex > 0 ? group.entryAt(least.term, call.lastIndex) : EMPTY;
  server.last = server.least;
  server.shorter = undefined;
}
