import { groupBy } from '../../base/group-by.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { hasOwnPlace, type RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { fieldsOf } from '../own-code/variable.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { groupName, requestsOf } from '../record/requests.ts';
import { stateAt } from '../record/saved-state.ts';
import {
  callWaits,
  coordinatorWaits,
  ignoredValueWaits,
  isHeard,
  pendingCalls,
  repeatWaits,
  serverWaits,
} from './call-waits.ts';
import { needlessElections } from './election-waits.ts';
import { type Group, liveGroups, reachedAt } from './group.ts';
import { raftWaits } from './raft-waits.ts';
import { eventBeforeEnd, lastEventOf, lastFault, PATIENCE_MS, timeOf, type Wait } from './wait.ts';

/** The number of the configuration that a group of the older lab is in. */
const CONFIGURATION_NUMBER = /^[^[]*\.(?!\w*(prev|last|old|pre))\w*(conf|cfg)\w*\.?num$/i;

const WAITS_MAX = 3;
const GROUPS_MAX = 3;

const END = Number.POSITIVE_INFINITY;

/**
 * Explains what never happened in a run that hangs: who waits for what.
 * Empty for any other failure, and for one that names its own place.
 */
export function explainStall(
  run: RecordedRun,
  code: ParsedCode | undefined,
  failure: Pick<RunFailure, 'kind' | 'stack' | 'holds' | 'cause' | 'evidence'>,
): Wait[] {
  const { kind, cause, evidence } = failure;
  if (cause === 'repeats') return repeatWaits(run, evidence);
  // A test may conclude from an operation which never returns that data was lost.
  const isAbout = ({ node, event }: RecordedStep) =>
    evidence.some((each) => each.client === node && each.event > event);
  const isHang = kind === 'liveness' || (kind === 'safety' && pendingCalls(run).some(isAbout));
  if (!isHang || hasOwnPlace(failure) || speaksMaelstrom(run)) return [];
  return cause === 'ignored-value' ? ignoredValueWaits(run, evidence) : waitsOf(run, code, evidence);
}

function asOfRaft(wait: Wait): Wait {
  return { ...wait, isOfRaft: true };
}

/** The waits from the outside in: the call that does not return, then whatever that call waits for. */
function waitsOf(run: RecordedRun, code: ParsedCode | undefined, evidence: RunFailure['evidence']): Wait[] {
  const pending = pendingCalls(run);
  // A test may leave a client cut off on purpose, so the one that it names comes first, and then one that is heard.
  const call =
    pending.find(({ node }) => evidence.some((each) => each.node === node)) ??
    pending.find(({ node }) => isHeard(run, node)) ??
    pending[0];
  const [ofCall, ofRaft] = [call === undefined ? [] : callWaits(run, call), raftWaits(run).map(asOfRaft)];
  // A service waits whenever its Raft does.
  const waits =
    ofRaft.length > 0
      ? [...ofCall.slice(0, 1).map((wait) => (run.isClient(wait.node) ? { ...wait, criteria: [] } : wait)), ...ofRaft]
      : [...ofCall, ...serverWaits(run).slice(ofCall.length > 1 ? -1 : 0), ...coordinatorWaits(run)];
  // A new leader leaves the entries of its predecessor uncommitted, so a needless election may be where the wait began.
  const fault = lastFault(run);
  const isFaultFree = run.record.messages.every(({ sent, lost }) => lost === undefined || sent <= fault);
  const elections =
    waits.length === 0 ||
    (isFaultFree && ofRaft.length > 0 && liveGroups(run).every(({ leader }) => leader !== undefined))
      ? needlessElections(run).map(asOfRaft)
      : [];
  const ofGroups = ofRaft.length > 0 || waits.length === 0 || !code ? [] : groupWaits(run, code).slice(0, GROUPS_MAX);
  return [...[...elections, ...waits].slice(0, WAITS_MAX), ...ofGroups];
}

/**
 * The leaders of groups that move shards by themselves, each with the conditions at which its background loops turn back. A leader
 * that sits on entries of an earlier term comes first, and then the one that is furthest behind.
 */
function groupWaits(run: RecordedRun, code: ParsedCode): Wait[] {
  const callers = groupBy(requestsOf(run), ({ from }) => groupName(run, from));
  const leaders = liveGroups(run).flatMap((group) => {
    const { leader } = group;
    if (leader === undefined || !callers.has(groupName(run, leader))) return [];
    const numbers = fieldsOf(code.variables.at(leader, END))
      .filter(([path]) => CONFIGURATION_NUMBER.test(showPath(path)))
      .map(([, variable]) => variable);
    const [number] = numbers.sort((a, b) => Number(b.text) - Number(a.text));
    return {
      leader,
      num: Number(number?.text ?? 0),
      since: number?.writer.event,
      leftOver: leftOverOf(group, leader),
    };
  });
  leaders.sort((a, b) => Number(!a.leftOver) - Number(!b.leftOver) || a.num - b.num);
  return leaders.map(({ leader, num, since, leftOver }) => {
    const stays = since === undefined ? '' : `, which has been in configuration ${num} since ${timeOf(run, since)}`;
    const { term } = run.knownRoleAt(leader, END);
    const sits =
      leftOver &&
      `is leader of term ${term} and has appended no entry, so index ${leftOver.index} of term ${leftOver.term} cannot commit (Raft §5.4.2)`;
    const [event, missing] = [lastEventOf(run, leader), { since: eventBeforeEnd(run, PATIENCE_MS) }];
    const criteria = (['propose', 'send'] as const).map((effect) => ({ event, effect, missing }));
    return { node: leader, text: sits ?? `leads its group${stays}`, criteria };
  });
}

/**
 * A leader's last entry, if it is of an earlier term and not committed. Its index is taken from the leader's requests, because the saved
 * state need not tell where the log begins after a snapshot.
 */
function leftOverOf({ run, calls }: Group, leader: number): { index: number; term: number } | undefined {
  const { term } = run.knownRoleAt(leader, END);
  const last = stateAt(run, leader, END).log.at(-1);
  const sent = calls.filter((call) => call.from === leader && call.kind === 'append' && call.term === term);
  const index = sent.reduce((most, { lastIndex }) => Math.max(most, lastIndex || 0), 0);
  const committed = Math.max(reachedAt(run, leader, END), sent.at(-1)?.leaderCommit || 0);
  return last !== undefined && last.term < term && index > committed ? { index, term: last.term } : undefined;
}
