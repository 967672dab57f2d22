import { answerTo, type Call } from '../messages/call.ts';
import type { Step } from '../messages/step.ts';
import { type GroupModel, isBehind, tipOf } from './group-model.ts';

/** The situations in which a rule is at stake. Code that never gets into one may break its rule unnoticed. */
export const PREMISES = {
  'second-candidate': 'a server that has voted is asked by another candidate of the same term',
  'vote-after-restart': 'a server votes, restarts, and is asked by another candidate of the same term',
  'candidate-restart': 'a candidate restarts, and is asked by another candidate of the same term',
  'late-vote': 'a vote reaches its candidate in a later election',
  'refused-by-voter': 'a candidate is refused by a server whose last vote it had got',
  'stale-candidate': 'a candidate lacks an entry that its voter has acknowledged',
  'longer-candidate': 'a candidate has a longer log than its voter, but an older last term',
  'stale-leader': 'a request of a deposed leader reaches a server in a later term',
  'overtaken-append': 'an AppendEntries arrives after later entries have been acknowledged',
  'overtaken-snapshot': 'an InstallSnapshot arrives after later entries have been acknowledged',
  'snapshot-of-prefix':
    'a follower gets a snapshot of entries that it has not applied, and has acknowledged later ones',
  'longer-follower': 'a leader’s entries replace only the first of a follower’s conflicting entries',
  conflict: 'a leader calls a follower whose log conflicts with its own',
  'lost-entry': 'a leader sends an entry again that no follower has acknowledged',
  'minority-entry': 'a leader is replaced before a majority has its last entry',
  'old-entry': 'a follower acknowledges an uncommitted entry from before its leader’s term',
  'late-acknowledgment': 'an acknowledgment reaches its leader when it leads in a later term',
  'follower-restart': 'a follower restarts after it has acknowledged entries',
  'leader-restart': 'a leader restarts after it has committed entries',
  'snapshot-restart': 'a follower restarts after it has received a snapshot',
  're-election': 'a server is elected again before it has applied its log',
  'deposed-leader-asked': 'a client’s request reaches a leader that has been deposed, and does not know it',
} as const;

export type Premise = keyof typeof PREMISES;

/** The premises that hold in a step. @param group the model before that step. */
export function premisesOf(group: GroupModel, step: Step): Premise[] {
  const arrived = group.read(step.arrived);
  const returned = group.read(step.returned);
  if (arrived !== undefined) return holding((arrived.kind === 'vote' ? ofVoter : ofFollower)(group, step, arrived));
  const isOwn = step.isBoot || step.role?.isLeader === true || step.arrived !== undefined || step.saved !== undefined;
  return [
    ...(returned ? holding(ofCaller(group, step, returned)) : []),
    ...(isRepeated(group, step) ? (['lost-entry'] as const) : []),
    ...(isOwn ? holding(ofServer(group, step)) : []),
  ];
}

type Truths = Partial<Record<Premise, boolean>>;

function holding(truths: Truths): Premise[] {
  return (Object.keys(truths) as Premise[]).filter((premise) => truths[premise]);
}

function ofVoter(group: GroupModel, { node }: Step, call: Call): Truths {
  const { term, votes, least, restartedIn } = group.server(node);
  if (call.term < term) return {};
  const vote = votes.get(call.term);
  const isSecond = vote !== undefined && vote.candidate !== call.message.from;
  const isStale = isBehind(tipOf(call), least);
  return {
    'second-candidate': isSecond,
    [vote?.candidate === node ? 'candidate-restart' : 'vote-after-restart']: isSecond && restartedIn > vote.step.event,
    'stale-candidate': isStale,
    'longer-candidate': isStale && call.index > least.index,
  };
}

function ofFollower(group: GroupModel, { node }: Step, call: Call): Truths {
  const { term, heard, least, last, applied } = group.server(node);
  if (call.term < term) return { 'stale-leader': true };
  const isOvertaken = call.term === heard && least.term === heard && call.lastIndex < least.index;
  const isKnown = group.leaderships.get(call.term)?.base !== undefined;
  const conflicts = isKnown && last.term < call.term && group.shared(last, call.term).index < last.index;
  return {
    [call.kind === 'snapshot' ? 'overtaken-snapshot' : 'overtaken-append']: isOvertaken,
    'snapshot-of-prefix': call.kind === 'snapshot' && isOvertaken && call.index > applied,
    'longer-follower': conflicts && call.entries.length > 0 && call.lastIndex < last.index,
    conflict: conflicts,
  };
}

function ofCaller(group: GroupModel, { node }: Step, call: Call): Truths {
  const { term, isLeader, candidacies } = group.server(node);
  const { isAccepted } = answerTo(call);
  if (call.kind === 'vote') {
    const lastVote = () => [...group.server(call.message.to).votes.values()].at(-1);
    return {
      'late-vote': isAccepted === true && call.term < term && candidacies.has(term) && !isLeader,
      'refused-by-voter': isAccepted === false && call.term === term && lastVote()?.candidate === node,
    };
  }
  if (isAccepted !== true || !isLeader) return {};
  const inherited = group.leaderships.get(term)?.base?.index ?? 0;
  return {
    'late-acknowledgment': call.term < term && call.entries.length > 0,
    'old-entry': call.term === term && call.lastIndex > group.committed.index && inherited > group.committed.index,
  };
}

function isRepeated(group: GroupModel, { node, sends }: Step): boolean {
  const own = sends.length === 0 ? undefined : group.leaderships.get(group.server(node).term);
  if (own?.leader !== node || [...own.acknowledged.values()].some((last) => last >= own.sent)) return false;
  return sends
    .map((message) => group.read(message))
    .some((call) => call?.lastIndex === own.sent && call.entries.length > 0);
}

function ofServer(group: GroupModel, step: Step): Truths {
  const { term, isLeader, hasBooted, least, snapshot, applied } = group.server(step.node);
  const earlier = [...group.leaderships.values()];
  const restarts = step.isBoot && hasBooted;
  const isElected = step.role?.isLeader === true && !isLeader;
  // The requests of a state machine are no messages, and show only in the saved log.
  const isAsked =
    step.arrived === undefined
      ? !step.isBoot && step.role === undefined && step.saved !== undefined
      : !group.servers.has(step.arrived.from);
  return {
    'follower-restart': restarts && !isLeader && least.index > 0,
    'leader-restart': restarts && isLeader && applied > 0,
    'snapshot-restart': restarts && snapshot !== undefined,
    'minority-entry':
      isElected && earlier.some(({ leader, sent }) => leader !== step.node && sent > group.committed.index),
    're-election': isElected && earlier.some(({ leader, sent }) => leader === step.node && sent > applied),
    'deposed-leader-asked': isLeader && isAsked && [...group.leaderships.keys()].some((later) => later > term),
  };
}
