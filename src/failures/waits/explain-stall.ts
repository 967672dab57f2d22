import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { hasOwnPlace } from '../../testkit/lab-test/test-run.ts';
import type { Facts } from '../obligations/obligation.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import { groupName, requestsOf } from '../record/requests.ts';
import { stateAt } from '../record/saved-state.ts';
import { callWaits, ignoredValueWaits, isHeard, pendingCalls, serverWaits } from './call-waits.ts';
import { needlessElections } from './election-waits.ts';
import { type Group, liveGroups, reachedAt } from './live-groups.ts';
import { raftWaits } from './raft-waits.ts';
import { stoppedMove } from './shard-move.ts';
import { eventBeforeEnd, isHeldBack, lastEventOf, lastFault, PATIENCE_MS, type Wait } from './wait.ts';

type FindWaits = (facts: Facts) => Wait[];

const WAITS_MAX = 3;
const GROUPS_MAX = 3;

const END = Number.POSITIVE_INFINITY;

/**
 * Explains what never happened in a run that hangs: who waits for what. Empty for a failure that names its own place.
 *
 * @param ofLabs finds the waits that only a lab knows. The others are then only their symptoms.
 */
export function explainStall(facts: Facts, ofLabs: FindWaits): Wait[] {
  const { run, question } = facts;
  const { cause, evidence } = question;
  if (hasOwnPlace(question) || speaksMaelstrom(run)) return [];
  return cause === 'ignored-value' ? ignoredValueWaits(run, evidence) : waitsOf(facts, ofLabs);
}

/** A test may conclude from an operation which never returns that data was lost. */
export function isAboutPendingCall({ run, question: { evidence } }: Facts): boolean {
  return pendingCalls(run).some(({ node, event }) =>
    evidence.some((each) => each.client === node && each.event > event),
  );
}

function asOfRaft(wait: Wait): Wait {
  return { ...wait, isOfRaft: true };
}

/** The waits from the outside in: the call that does not return, then whatever that call waits for. */
function waitsOf(facts: Facts, ofLabs: FindWaits): Wait[] {
  const { run, code, question } = facts;
  const own = ofLabs(facts);
  if (own.length > 0) return own;
  const pending = pendingCalls(run);
  // A test may pause a client or cut it off on purpose, so the one that it names comes first, and then one that is heard.
  const call =
    pending.find(({ node }) => question.evidence.some((each) => (each.client ?? each.node) === node)) ??
    pending.find(({ node }) => isHeard(run, node) && !isHeldBack(run, node, END)) ??
    pending[0];
  const [ofCall, ofRaft] = [call === undefined ? [] : callWaits(run, call), raftWaits(run).map(asOfRaft)];
  // A service waits whenever its Raft does.
  const waits =
    ofRaft.length > 0
      ? [...ofCall.slice(0, 1).map((wait) => (run.isClient(wait.node) ? { ...wait, criteria: [] } : wait)), ...ofRaft]
      : [...ofCall, ...serverWaits(run).slice(ofCall.length > 1 ? -1 : 0)];
  // A new leader leaves the entries of its predecessor uncommitted, so a needless election may be where the wait began.
  const fault = lastFault(run);
  const isFaultFree = run.record.messages.every(({ sent, lost }) => lost === undefined || sent <= fault);
  const elections =
    waits.length === 0 ||
    (isFaultFree && ofRaft.length > 0 && liveGroups(run).every(({ leader }) => leader !== undefined))
      ? needlessElections(run).map(asOfRaft)
      : [];
  const ofGroups = ofRaft.length > 0 || waits.length === 0 || !code ? [] : groupWaits(run).slice(0, GROUPS_MAX);
  const move = ofRaft.length + ofGroups.length === 0 ? moveBehind(facts, waits) : undefined;
  return [...(move ? [move] : []), ...[...elections, ...waits].slice(0, WAITS_MAX), ...ofGroups];
}

function moveBehind({ run, code }: Facts, [first]: readonly Wait[]): Wait | undefined {
  const [series] = first?.call?.series ?? [];
  // A reply that keeps a clerk asking is a refusal, in whatever words.
  return series?.end === 'refused' || series?.end === 'retried' ? stoppedMove(run, code, series.last) : undefined;
}

/** The leaders of groups that move shards by themselves, and sit on entries of an earlier term. */
function groupWaits(run: RecordedRun): Wait[] {
  const callers = new Set(requestsOf(run).map(({ from }) => groupName(run, from)));
  return liveGroups(run).flatMap((group): Wait[] => {
    const { leader } = group;
    if (leader === undefined || !callers.has(groupName(run, leader))) return [];
    const leftOver = leftOverOf(group, leader);
    if (leftOver === undefined) return [];
    const { term } = run.knownRoleAt(leader, END);
    const text = `is leader of term ${term} and has appended no entry, so index ${leftOver.index} of term ${leftOver.term} cannot commit (Raft §5.4.2)`;
    const missing = { since: eventBeforeEnd(run, PATIENCE_MS) };
    return [{ node: leader, text, criteria: [{ event: lastEventOf(run, leader), effect: 'propose', missing }] }];
  });
}

/**
 * A leader's last entry, if it is of an earlier term and not committed. Its index is taken from the leader's requests, because the saved
 * state need not tell where the log begins after a snapshot.
 */
export function leftOverOf({ run, calls }: Group, leader: number): { index: number; term: number } | undefined {
  const { term } = run.knownRoleAt(leader, END);
  const last = stateAt(run, leader, END).log.at(-1);
  const sent = calls.filter((call) => call.from === leader && call.kind === 'append' && call.term === term);
  const index = sent.reduce((most, { lastIndex }) => Math.max(most, lastIndex || 0), 0);
  const committed = Math.max(reachedAt(run, leader, END), sent.at(-1)?.leaderCommit || 0);
  return last !== undefined && last.term < term && index > committed ? { index, term: last.term } : undefined;
}
