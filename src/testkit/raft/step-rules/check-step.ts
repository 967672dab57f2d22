import type { Action } from '../../lab-test/actions/action.ts';
import { answerTo, type Call, hidesEntries } from '../messages/call.ts';
import type { Message } from '../messages/message.ts';
import { numberAt, parseMessage } from '../messages/parse-message.ts';
import type { Step } from '../messages/step.ts';
import { checkApplyOrder, checkCommit, checkFollowerCommit, countReplicas } from './commit-rules.ts';
import { checkCandidate, checkLeader, checkRole, checkVoter, countVote } from './election-rules.ts';
import { type GroupModel, Server } from './group-model.ts';
import { checkArrival, checkFollower, checkMatch, checkRequest, checkRestart } from './log-rules.ts';
import { marksIn } from './marks.ts';

/** Checks the next step of a group against all rules, and brings the model up to date. */
export function checkStep(group: GroupModel, step: Step): void {
  const server = group.server(step.node);
  const sizeBefore = server.saved?.size ?? Number.NaN;
  if (step.isBoot) boot(group, step);
  server.saved = step.saved ?? server.saved;
  // A snapshot may equal the one before, although it covers more.
  if (step.snapshot !== undefined || step.taken !== undefined) {
    server.hasSnapshot = true;
    const applied = Math.max(server.appliedMax, step.applies.at(-1) ?? 0);
    server.trimmed = Math.max(server.trimmed, applied + group.noOpsMax());
  }
  receive(group, step, sizeBefore);
  if (step.taken !== undefined) server.isCompacting = step.isTakenUnsaved ?? step.snapshot === undefined;
  else if (step.saved !== undefined && step.saved.size < sizeBefore) server.isCompacting = false;
  const termBefore = server.term;
  if (step.role !== undefined) checkRole(group, step, step.role);
  const calls = step.sends.map((message) => group.read(message)).filter((call) => call !== undefined);
  group.isBlind ||=
    server.isLeader &&
    calls.length < step.sends.length &&
    calls.length < step.sends.filter(({ to }) => group.servers.has(to)).length;
  group.hasMissedVotes ||=
    server.term > termBefore && calls.length === 0 && step.sends.some(({ to }) => group.servers.has(to));
  for (const call of calls) if (call.kind === 'vote') checkCandidate(group, step, call);
  if (step.role?.isLeader) checkLeader(group, step, server.term);
  apply(group, step);
  for (const call of calls) {
    server.told = Math.max(server.told, call.term);
    if (call.kind === 'vote') continue;
    checkLeader(group, step, call.term, call);
    group.hasMissedEntries ||= hidesEntries(call);
    checkRequest(group, step, call);
    const index = call.kind === 'snapshot' ? call.index : committedBy(group, call);
    if (index > server.applied) checkCommit(group, step, call.term, index, { kind: 'calls-committed', index });
  }
  checkService(group, step);
}

/**
 * The commit index in an AppendEntries. A 1 before any acknowledgment is taken for the first index that is not committed. A
 * leader that means it shows that when it applies the entry.
 */
function committedBy(group: GroupModel, call: Call): number {
  const isUnacknowledged = () =>
    [...group.leaderships.values()].every(({ acknowledged }) => [...acknowledged.values()].every((last) => last === 0));
  if (call.leaderCommit === 1 && group.committed.index === 0 && isUnacknowledged()) group.commitZero = 1;
  return call.leaderCommit - group.commitZero;
}

function boot(group: GroupModel, step: Step): void {
  const server = group.server(step.node);
  // The test has erased its disk.
  if (server.hasBooted && step.isFirstBoot) Object.assign(server, new Server());
  if (server.hasBooted) server.restartedIn = step.event;
  Object.assign(server, { hasBooted: true, isLeader: false, applied: 0, snapshot: undefined });
  checkRestart(group, step);
}

/** The request or reply that has arrived, and the step's replies to other servers. */
function receive(group: GroupModel, step: Step, sizeBefore: number): void {
  const { event } = step;
  const server = group.server(step.node);
  const arrived = group.read(step.arrived);
  const returned = group.read(step.returned);
  if (step.arrived !== undefined) {
    const { term, least } = server;
    const mayMatch = arrived?.kind !== 'append' || group.mayHave(server, group.entryAt(arrived.term, arrived.index));
    group.arrivals.set(step.arrived, { event, term, least, mayMatch });
  }
  if (arrived !== undefined && arrived.kind !== 'vote') checkArrival(group, step, arrived, sizeBefore);
  if (returned?.kind === 'vote') countVote(group, step, returned);
  else if (returned !== undefined && answerTo(returned).isAccepted !== false) {
    const leadership = group.leaderships.get(server.term);
    if (returned.term === server.term) server.confirmedIn.set(returned.message.to, event);
    else if (leadership?.leader === step.node) leadership.stale = { call: returned, event };
  }
  for (const message of step.replies) {
    const call = group.read(message);
    if (call === undefined) continue;
    server.told = Math.max(server.told, answerTo(call).replyTerm || 0);
    if (call.kind === 'vote') checkVoter(group, step, call);
    else {
      checkFollower(group, step, call);
      if (call.lastIndex > group.committed.index) countReplicas(group, call.term);
    }
  }
  // A run ends in the middle of the step that applies a wrong entry, before the reply.
  if (arrived?.kind === 'append' && step.isCut && step.replies.length === 0 && step.applies.length > 0)
    checkMatch(group, step, arrived);
}

function apply(group: GroupModel, step: Step): void {
  if (step.applies.length === 0 && step.installs.length === 0) return;
  const server = group.server(step.node);
  const arrived = group.read(step.arrived);
  // A step that was cut off does not show that its server has stepped down.
  const leads = server.isLeader && !(arrived !== undefined && arrived.term > server.term);
  const [first] = step.applies;
  for (const index of step.installs) if (!(index > (first ?? Number.NaN))) server.applied = index;
  const raised = group.suspicions.length;
  for (const index of step.applies) {
    const follows = (server.applied > 0 && index === server.applied + 1) || step.installs.includes(index - 1);
    if (!follows) checkApplyOrder(group, step, index);
    server.applied = index;
    server.appliedMax = Math.max(server.appliedMax, index);
    if (!leads && group.suspicions.length === raised) checkFollowerCommit(group, step, index);
  }
  const last = step.applies.at(-1);
  if (leads && last !== undefined) checkCommit(group, step, server.term, last, { kind: 'applies-index', index: last });
  server.applied = Math.max(server.applied, ...step.installs);
  server.appliedMax = Math.max(server.appliedMax, server.applied);
}

/** Checks a step against the rules for a service on top of Raft. */
function checkService(group: GroupModel, step: Step): void {
  group.callsOthers ||= step.sends.some(({ to }) => !group.servers.has(to));
  for (const [position, index] of step.applies.entries()) {
    if (index < group.appliedMarks.length || index > group.appliedMarks.length + 1) continue;
    const marks = marksIn(step.commands[position] ?? '');
    group.appliedMarks[index] = marks[0];
    for (const mark of marks) group.lastIndexOfMark.set(mark, index);
  }
  const isEarlier = step.isTakenUnsaved === true;
  if (step.taken !== undefined && step.snapshot !== undefined && !isEarlier && !group.callsOthers)
    checkSnapshot(group, step, numberAt(parseMessage(step.taken), 'index'), step.snapshot);
  for (const message of step.replies) if (!group.servers.has(message.from)) checkReply(group, step, message);
}

/**
 * A snapshot is older than its index if it lacks a value that the next one has, although no entry between them carries
 * that value. The lack alone proves nothing: the put may have been refused, or the format may hide values.
 */
function checkSnapshot(group: GroupModel, { node, event }: Step, index: number, snapshot: string): void {
  const server = group.server(node);
  const { incomplete } = server;
  if (
    incomplete &&
    group.lastIndexOfMark.get(incomplete.mark) === incomplete.index &&
    snapshot.includes(incomplete.mark)
  ) {
    const what: Action = { kind: 'takes-incomplete-snapshot', index: incomplete.index };
    group.suspect({ node, event: incomplete.event }, 'services.linearizability/snapshot-of-index', what);
  }
  const mark = group.appliedMarks[index];
  server.incomplete = mark === undefined || snapshot.includes(mark) ? undefined : { event, index, mark };
}

/**
 * A leader answers a client although no majority has confirmed its leadership since the request arrived. That is a reply
 * before the apply, or a read that may be stale. A lease and a duplicate table do the same rightly.
 */
function checkReply(group: GroupModel, step: Step, request: Message): void {
  const server = group.server(step.node);
  const since = group.arrivals.get(request)?.event;
  if (!server.isLeader || since === undefined || step.applies.length > 0) return;
  const confirmed = [...server.confirmedIn.values()].filter((event) => event > since).length + 1;
  if (confirmed * 2 > group.size) return;
  const what: Action = { kind: 'answers-unconfirmed', client: group.name(request.from), confirmed, size: group.size };
  group.suspect(step, 'services.linearizability/read-through-log', what, { isSure: false });
}
