import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asCause, cause, consequence, mistake } from '../../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation } from '../../../../failures/obligations/obligation.ts';
import type { Question } from '../../../../failures/obligations/question.ts';
import { changeOf } from '../../../../failures/own-code/variable.ts';
import { raftCalls } from '../../../../failures/record/raft-calls.ts';
import { raftVariables } from '../../../../failures/trail/raft-variables.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import {
  electionSafety,
  leaderNeedsMajority,
  noStaleVote,
  onlyLeadersSend,
  termMonotonic,
  voteOnce,
} from '../../contract.ts';
import type { Suspicion } from '../../step-rules/group-model.ts';
import { sliceOf } from './causal-past.ts';
import { modelOf, tell } from './suspicions.ts';

/**
 * A run may have many wrong steps, most of them harmless. The mistake is the first one that the failure depends on: it is
 * in the failure's past, and the term or the entry that failed is at stake in it.
 */

/** The properties that rest on the rules of elections. */
export const OF_ELECTIONS = [
  electionSafety,
  leaderNeedsMajority,
  voteOnce,
  noStaleVote,
  onlyLeadersSend,
  termMonotonic,
].map(({ name }) => name);

/** Rules whose breach takes acknowledged entries out of a log. */
export const LOSSES: readonly Suspicion['rule'][] = [
  'raft.leader-completeness/truncate-on-conflict',
  'raft.leader-completeness/keep-after-snapshot',
  'raft.persist-before-reply',
];

const OF_SNAPSHOTS: readonly Suspicion['rule'][] = [
  'raft.follows-paper/snapshot-term',
  'raft.apply-order/snapshot-in-turn',
  'raft.apply-order/snapshot-at-start',
  'services.linearizability/snapshot-of-index',
];
const DAMAGES: readonly Suspicion['rule'][] = [
  ...LOSSES,
  'raft.state-machine-safety/truncate-all',
  'raft.state-machine-safety/discard-for-snapshot',
];

/** The steps in the election of the term that failed follow Figure 2. */
export const electionRules: Obligation = ({ run, question }) => {
  const last = stepsShowing(run, question).at(-1);
  if (last === undefined) return undefined;
  const { node, event } = last;
  const calls = raftCalls(run).filter(({ replied, sent }) => replied === event || sent === event);
  const terms = [run.statusAt(node, event).role?.term, ...calls.map(({ term }) => term)];
  const found = pastOf(run, question).filter(({ term = Number.NaN }) => terms.includes(term));
  const first = found.find(({ isSure }) => isSure) ?? found.find((each) => each.event === event);
  // The checker has named both votes, in the same words.
  const named = question.evidence.find((each) => each.role === 'mistake' && each.event === first?.event);
  const told = first && tell(run, first);
  const wrong = told?.at(-1);
  return named && first?.rule === 'raft.one-vote-per-term' && wrong?.role === 'mistake'
    ? [{ ...wrong, ...named, certainty: wrong.certainty }]
    : told;
};

/** The steps that concern the entry which was applied too early, replaced or lost follow Figures 2 and 13. */
export const logRules: Obligation = ({ run, question }) => {
  const step = stepsShowing(run, question).findLast(({ applies }) => applies !== undefined);
  const applied = step?.applies?.map(({ index }) => index) ?? [1, Number.POSITIVE_INFINITY];
  // A step that fails ends with the apply that fails.
  const from = applied.at(step?.event === question.event ? -1 : 0) ?? 1;
  const to = applied.at(-1) ?? from;
  const leaderships = modelOf(run, stepsShowing(run, question).at(-1)?.node)?.leaderships;
  const past = pastOf(run, question).filter(({ electing }) => electing === undefined || leaderships?.has(electing));
  const concerning = (noOps: number) =>
    past.filter(({ indices }) => indices !== undefined && indices[0] <= to + noOps && indices[1] >= from);
  const exact = concerning(0);
  const near = concerning(leaderships?.size ?? 0);
  const first =
    [...exact, ...near].find(({ isSure }) => isSure) ?? exact.find(({ rule }) => !OF_SNAPSHOTS.includes(rule));
  // An unusual step is the mistake if it has led to a wrong one at once.
  const told = first && tell(run, exact.find(({ event }) => event === first.event) ?? first);
  return step === undefined ? told : told?.map((each) => ({ ...each, index: from }));
};

/** A snapshot reaches the service in its turn. */
export const deliveryRules: Obligation = ({ run, question }) => {
  const found = pastOf(run, question).findLast(
    ({ event, rule }) =>
      event === question.event &&
      (rule === 'raft.apply-order/snapshot-in-turn' || rule === 'raft.apply-order/snapshot-at-start'),
  );
  return found ? tell(run, found) : oldSnapshot(run, run.step(question.event));
};

/** The arrival of the snapshot that a step delivers, if the server had applied more by then. */
function oldSnapshot(run: RecordedRun, step: RecordedStep | undefined): KeyEvent[] | undefined {
  const index = step?.installs?.at(-1)?.index;
  const { arrived } =
    raftCalls(run).findLast(
      (call) => call.kind === 'snapshot' && call.to === step?.node && call.index === index && call.arrived,
    ) ?? {};
  if (step === undefined || index === undefined || arrived === undefined) return undefined;
  const applied = run.appliedAt(step.node, arrived - 1);
  const what: Action = { kind: 'accepts-old-snapshot', index, applied };
  return applied > index
    ? [{ ...mistake(run, arrived, what, 'raft.apply-order/skip-old-snapshot'), isUnchecked: true }]
    : undefined;
}

/** A new leader appends no entry that nobody has given it. */
export const appendsOnlyCommands: Obligation = ({ run }) =>
  firstOf(run.record.steps, ({ event, role }) => {
    const site = role?.isLeader ? changeOf(run, event, raftVariables(run).log)?.[2] : undefined;
    return site === undefined ? undefined : [cause(run, event, { kind: 'appends-as-new-leader' }, { site })];
  });

/** The step that a note is about follows its rule. */
export const notedRule: Obligation = ({ run, question }) => {
  const found = pastOf(run, question).find(({ event, isSure }) => isSure && event === question.event);
  return found && tell(run, found);
};

/** No step has damaged the log of a server that crashes before a leader repairs it. */
export const logSurvivesUntilCrash: Obligation = ({ run, question }) => {
  const step = run.step(question.event);
  const server = step && modelOf(run, step.node)?.server(step.node);
  if (step === undefined || server === undefined) return undefined;
  const loss = pastOf(run, question).findLast(
    ({ node, rule, isSure }) => node === step.node && isSure && DAMAGES.includes(rule),
  );
  if (loss?.indices === undefined || loss.event < server.restartedIn || server.least.index >= loss.indices[1])
    return undefined;
  const crash = consequence(run, step.event, { kind: 'crashes' });
  // A server that has changed its term or role since then may crash for any reason.
  const isDirect = run.changesOf(step.node).every(({ at }) => at <= loss.event || at >= step.event);
  return isDirect ? [...(loss.event < step.event ? [crash] : []), ...tell(run, loss)] : undefined;
};

/** No step in the failure's past breaks a rule. Without a closer proof, the run does not show that the failure comes from that one. */
export const anyRule: Obligation = ({ run, question }) => {
  const found = pastOf(run, question).find(({ isSure }) => isSure);
  return (
    found && tell(run, found).map((each) => ({ ...(each.role === 'mistake' ? asCause(each) : each), isUnlinked: true }))
  );
};

/** The suspicions in the failure's group that come before the failure, the earliest first. */
function pastOf(run: RecordedRun, question: Question): Suspicion[] {
  const steps = stepsShowing(run, question);
  const { suspicions = [] } = modelOf(run, steps.at(-1)?.node) ?? {};
  if (suspicions.length === 0) return [];
  const events = steps.map(({ event }) => event);
  const slice = sliceOf(run, events);
  return suspicions.filter(({ event }) => slice.has(event)).sort((a, b) => a.event - b.event);
}

function stepsShowing(run: RecordedRun, { evidence, event }: Question): RecordedStep[] {
  const named = evidence.flatMap((each) => run.step(each.event) ?? []);
  return named.length > 0 ? named : run.record.steps.slice(0, run.positionAt(event) + 1).slice(-1);
}
