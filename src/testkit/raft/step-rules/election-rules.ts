import type { Action } from '../../lab-test/actions/action.ts';
import { answerTo, type Call } from '../messages/call.ts';
import type { Step } from '../messages/step.ts';
import { EMPTY, type GroupModel, isBehind, placeOf, tipOf } from './group-model.ts';
import { blameLoss } from './log-rules.ts';

/** The rules of Figure 2 about terms and votes. */

/** Checks the term and the role after a step against those before it. */
export function checkRole(group: GroupModel, step: Step, role: NonNullable<Step['role']>): void {
  const server = group.server(step.node);
  const call = group.read(step.arrived ?? step.returned);
  const source = call && { rpc: call.name, isReply: step.arrived === undefined };
  if (step.isBoot && role.term < server.told) {
    const what: Action = { kind: 'forgets-term', term: role.term, before: server.told };
    group.suspect(step, 'raft.persist-before-reply', what, { term: role.term });
    server.told = role.term;
  } else if (!step.isBoot && role.term < server.term && source !== undefined) {
    const what: Action = { kind: 'lowers-term', before: server.term, term: role.term, source };
    group.suspect(step, 'raft.term-monotonicity', what, { term: role.term });
  } else if (server.isLeader && role.isLeader && role.term > server.term && source !== undefined) {
    const what: Action = { kind: 'remains-leader', term: role.term, source, elected: server.term };
    group.suspect(step, 'raft.higher-term-wins', what, { term: role.term });
  }
  server.term = role.term;
  server.isLeader = role.isLeader;
}

/** A server says that it leads in a term, or sends a leader's request. */
export function checkLeader(group: GroupModel, step: Step, term: number, call?: Call): void {
  const known = group.leaderships.get(term);
  if (known?.leader === step.node) return;
  const server = group.server(step.node);
  const candidacy = server.candidacies.get(term);
  const votes = (candidacy?.voters.size ?? 0) + 1;
  const isElected = candidacy !== undefined && votes * 2 > group.size;
  const isLeading = step.isCut || (server.isLeader && server.term === term);
  const isReadable = [...group.servers.values()].some(({ candidacies }) =>
    [...candidacies.values()].some(({ call: { names } }) => names.yes !== undefined),
  );
  if (!isElected && isReadable) {
    if (call !== undefined && (!isLeading || candidacy === undefined)) {
      const what: Action = { kind: 'sends-unelected', rpc: call.name, term };
      group.suspect(step, 'raft.only-leaders-send-entries', what, { term, indices: [1, Number.POSITIVE_INFINITY] });
    } else if (candidacy?.miscounted !== undefined) group.suspicions.push({ ...candidacy.miscounted, isSure: true });
    else {
      const what: Action = { kind: 'leads-with-few-votes', term, votes, size: group.size };
      group.suspect(step, 'raft.leader-needs-a-majority', what, { term });
    }
  }
  if (known !== undefined || (!isElected && !isLeading && isReadable)) return;
  const claimed = candidacy && tipOf(candidacy.call);
  // A server that has led before may have entries that it never sent.
  const mayHaveOwn = ({ leader }: { leader: number }) => leader === step.node;
  const isFirst = [...group.leaderships.values()].every((each) => each.sent === 0 && !mayHaveOwn(each));
  const base = claimed !== undefined && !Number.isNaN(claimed.index + claimed.term) ? claimed : undefined;
  group.isBlind ||= base === undefined && !isFirst;
  group.leaderships.set(term, {
    leader: step.node,
    base: base ?? (isFirst ? EMPTY : undefined),
    acknowledged: new Map(),
    marks: new Map(),
    sent: 0,
  });
  if (base !== undefined && group.mayHave(server, base)) group.narrow(server, base);
  server.reached.set(term, Number.POSITIVE_INFINITY);
  server.heard = Math.max(server.heard, term);
}

/** Checks a RequestVote against its sender's log and votes, before any voter can be blamed for believing it. */
export function checkCandidate(group: GroupModel, step: Step, call: Call): void {
  const server = group.server(step.node);
  const { term } = call;
  // A request may be sent late, or again. Only the first of a term that is still open tells of the log.
  if (server.candidacies.has(term) || group.leaderships.has(term) || term <= server.heard) return;
  server.candidacies.set(term, { call, event: step.event, voters: new Set() });
  checkOneVote(group, step, call, { kind: 'votes-by-standing', term });
  const tip = tipOf(call);
  if (Number.isNaN(tip.index + tip.term)) return;
  const { least, leastSince } = server;
  const exists = tip === EMPTY || group.termAt(tip.term, tip.index) === tip.term;
  const isPossible = exists && group.mayHave(server, tip);
  if (isPossible && !isBehind(tip, least)) return;
  if (exists && isBehind(tip, least) && tip.index > least.index && server.conflictIn > 0) {
    const what: Action = { kind: 'keeps-tail', kept: tip };
    group.suspect({ ...step, event: server.conflictIn }, 'raft.state-machine-safety/truncate-all', what, {
      indices: [1, tip.index],
    });
    return;
  }
  if (isPossible && group.has(least, tip) && blameLoss(group, step, tip)) return;
  const acknowledged = least !== EMPTY && (isPossible || tip.index === least.index) ? least : undefined;
  const isTermWrong = tip.index >= least.index && tip !== EMPTY;
  const field = isTermWrong ? call.names.logTerm : call.names.index;
  group.suspect(
    step,
    tip.term <= 0 && isTermWrong && server.hasSnapshot
      ? 'raft.follows-paper/snapshot-term'
      : 'raft.election-restriction/true-vote-request',
    { kind: 'claims-wrong-log', place: placeOf(call), acknowledged },
    {
      electing: term,
      indices: [1, Number.POSITIVE_INFINITY],
      basis: leastSince ? [leastSince] : [],
      ...(field && { field }),
    },
  );
}

/** Checks the answer to a RequestVote. */
export function checkVoter(group: GroupModel, step: Step, call: Call): void {
  const server = group.server(step.node);
  const arrival = group.arrivals.get(call.message);
  const { isAccepted, replyTerm } = answerTo(call);
  const { term, message } = call;
  // Some servers take their leader for the one that they voted for. A vote after the election does no harm.
  if (arrival === undefined || group.leaderships.get(term)?.leader === message.from) return;
  const tip = tipOf(call);
  const candidate = group.name(message.from);
  if (isAccepted === false && replyTerm === term && term > arrival.term && !isBehind(tip, server.last)) {
    const what: Action = { kind: 'denies-vote', candidate, term };
    // A former leader may have entries that it has never sent.
    const hasLed = [...server.reached].some(([led, last]) => led >= tip.term && last === Number.POSITIVE_INFINITY);
    if (!hasLed && !server.votes.has(term))
      group.suspect(step, 'raft.leader-election/grant-vote', what, { isSure: false });
  }
  if (!isAccepted) return;
  if (term < arrival.term) {
    const what: Action = { kind: 'grants-stale-request', stale: term, term: arrival.term };
    group.suspect(step, 'raft.follows-paper/refuse-old-term', what, {
      term,
      isSure: !(replyTerm > term) || server.votes.has(term),
    });
    return;
  }
  checkOneVote(group, step, call, { kind: 'votes-again', candidate, term });
  if (!isBehind(tip, arrival.least) || !isBehind(tip, server.least)) return;
  if (group.isSaved(server, server.least) !== true && blameLoss(group, step, undefined)) return;
  const { least, leastSince } = server;
  group.suspect(
    step,
    'raft.election-restriction',
    { kind: 'votes-for-stale-log', candidate, theirs: tip === EMPTY ? undefined : tip, own: least },
    {
      electing: term,
      indices: [Math.min(tip.index, group.shared(least, tip.term).index) + 1, least.index],
      basis: leastSince ? [leastSince] : [],
    },
  );
}

function checkOneVote(group: GroupModel, step: Step, { term, message: { from } }: Call, again: Action): void {
  const { node, event } = step;
  const { votes, restartedIn } = group.server(node);
  const first = votes.get(term);
  const nameOf = (candidate: number) => (candidate === node ? 'itself' : group.name(candidate));
  if (first === undefined) {
    votes.set(term, {
      candidate: from,
      step: { node, event, action: { kind: 'votes', candidate: nameOf(from), term } },
    });
  } else if (first.candidate !== from && restartedIn > first.step.event) {
    const what: Action = { kind: 'forgets-vote', candidate: nameOf(first.candidate), term };
    group.suspect({ node, event: restartedIn }, 'raft.persist-before-reply', what, { term, basis: [first.step] });
  } else if (first.candidate !== from)
    group.suspect(step, 'raft.one-vote-per-term', again, { term, basis: [first.step] });
}

/** The reply to a RequestVote has reached the candidate. */
export function countVote(group: GroupModel, { node, event }: Step, call: Call): void {
  const server = group.server(node);
  // A server whose event loop is held does not answer `getState`, so its known term may be behind its request's.
  const term = Math.max(server.term, call.term);
  const candidacy = server.candidacies.get(term);
  const { to: voter } = call.message;
  if (candidacy === undefined || voter === node || answerTo(call).isAccepted === false) return;
  if (call.term < term) {
    const what: Action = { kind: 'counts-stale-vote', stale: call.term, term };
    const vote = group.server(voter).votes.get(call.term);
    candidacy.miscounted = {
      rule: 'raft.follows-paper/late-reply',
      node,
      event,
      action: what,
      term,
      basis: vote ? [vote.step] : [],
    };
  } else if (candidacy.voters.has(voter)) {
    const what: Action = { kind: 'counts-vote-twice', voter: group.name(voter), term };
    candidacy.miscounted = { rule: 'raft.leader-needs-a-majority', node, event, action: what, term };
  } else candidacy.voters.add(voter);
}
