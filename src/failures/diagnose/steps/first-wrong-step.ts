import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import type { Suspicion } from '../../../labs/servers/rules/suspicion.ts';
import { raftCalls } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import { cause, consequence, firstOf, type MistakeDetector, mistake, type ToldFailure } from '../mistakes/detector.ts';
import { sliceOf } from '../slice.ts';
import { raftVariables } from './raft-variables.ts';
import { changeOf, modelOf, tell } from './suspicions.ts';

/**
 * A run may have many wrong steps, most of them harmless. The mistake is the first one that the failure depends on: it is
 * in the failure's past, and the term or the entry that failed is at stake in it.
 */

/** Rules whose breach takes acknowledged entries out of a log. */
export const LOSSES: readonly Suspicion['rule'][] = ['truncate-on-conflict', 'keep-after-snapshot', 'persist'];

const DAMAGES: readonly Suspicion['rule'][] = [...LOSSES, 'truncate-all', 'discard-for-snapshot'];

/** The first wrong step in the election of the term that failed. */
export const inElection: MistakeDetector = (run, failure) => {
  const last = stepsShowing(run, failure).at(-1);
  if (last === undefined) return undefined;
  const { node, event } = last;
  const calls = raftCalls(run).filter(({ replied, sent }) => replied === event || sent === event);
  const terms = [run.statusAt(node, event).term, ...calls.map(({ term }) => term)];
  const found = pastOf(run, failure).filter(({ term = Number.NaN }) => terms.includes(term));
  const first = found.find(({ isSure }) => isSure) ?? found.find((each) => each.event === event);
  // The checker has named both votes, in the same words.
  const named = failure.evidence.find((each) => each.role === 'mistake' && each.event === first?.event);
  const told = first && tell(run, first);
  const isSame = named !== undefined && first?.rule === 'one-vote' && told?.at(-1)?.role === 'mistake';
  return isSame ? [{ ...named, rule: first.rule }] : told;
};

/** The first wrong step that concerns the entry that was applied too early, replaced or lost. */
export const inLog: MistakeDetector = (run, failure) => {
  const step = stepsShowing(run, failure).findLast(({ applies }) => applies !== undefined);
  const applied = step?.applies?.map(({ index }) => index) ?? [1, Number.POSITIVE_INFINITY];
  // A step that fails ends with the apply that fails.
  const [from = 1, to = from] = [applied.at(step?.event === failure.event ? -1 : 0), applied.at(-1)];
  const leaderships = modelOf(run, stepsShowing(run, failure).at(-1)?.node)?.leaderships;
  const past = pastOf(run, failure).filter(({ electing }) => electing === undefined || leaderships?.has(electing));
  const concerning = (noOps: number) =>
    past.filter(({ indices }) => indices !== undefined && indices[0] <= to + noOps && indices[1] >= from);
  const [exact, near] = [concerning(0), concerning(leaderships?.size ?? 0)];
  const first =
    [...exact, ...near].find(({ isSure }) => isSure) ?? exact.find(({ rule }) => !rule.startsWith('snapshot-'));
  // An unusual step is the mistake if it has led to a wrong one at once.
  const told = first && tell(run, exact.find(({ event }) => event === first.event) ?? first);
  return step === undefined ? told : told?.map((each) => ({ ...each, index: from }));
};

/** The step that applies an entry out of order, if a snapshot is the cause. */
export const inOrder: MistakeDetector = (run, failure) => {
  const found = pastOf(run, failure).findLast(
    ({ event, rule }) => event === failure.event && (rule === 'snapshot-in-turn' || rule === 'snapshot-at-start'),
  );
  return found ? tell(run, found) : oldSnapshot(run, run.step(failure.event));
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
  const what = `accepts a snapshot up to index ${index}, although it has applied index ${applied}`;
  return applied > index ? [{ ...mistake(run, arrived, what, 'skip-old-snapshot'), isUnchecked: true }] : undefined;
}

/** A new leader appends an entry that nobody has given it. */
export const uninvitedEntry: MistakeDetector = (run) =>
  firstOf(run.record.steps, ({ event, role }) => {
    const site = role?.isLeader ? changeOf(run, event, raftVariables(run).log)?.[2] : undefined;
    return site === undefined ? undefined : [cause(run, event, 'becomes leader, and changes its log', { site })];
  });

/** The step that a note is about. */
export const asSuspected: MistakeDetector = (run, failure) => {
  const found = pastOf(run, failure).find(({ event, isSure }) => isSure && event === failure.event);
  return found && tell(run, found);
};

/** The step that damaged the log of a server which has crashed before a leader repaired it. */
export const beforeCrash: MistakeDetector = (run, failure) => {
  const step = run.step(failure.event);
  const server = step && modelOf(run, step.node)?.server(step.node);
  if (step === undefined || server === undefined) return undefined;
  const loss = pastOf(run, failure).findLast(
    ({ node, rule, isSure }) => node === step.node && isSure && DAMAGES.includes(rule),
  );
  if (loss?.indices === undefined || loss.event < server.restartedIn || server.least.index >= loss.indices[1])
    return undefined;
  const crash = consequence(run, step.event, 'crashes');
  return [...(loss.event < step.event ? [crash] : []), ...tell(run, loss)];
};

/** The suspicions in the failure's group that come before the failure, in the order in which they were raised. */
function pastOf(run: RecordedRun, failure: ToldFailure): Suspicion[] {
  const steps = stepsShowing(run, failure);
  const { suspicions = [] } = modelOf(run, steps.at(-1)?.node) ?? {};
  if (suspicions.length === 0) return [];
  const slice = sliceOf(
    run,
    steps.map(({ event }) => event),
  );
  return suspicions.filter(({ event }) => slice.has(event));
}

function stepsShowing(run: RecordedRun, { evidence, event }: ToldFailure): RecordedStep[] {
  const named = evidence.flatMap((each) => run.step(each.event) ?? []);
  return named.length > 0 ? named : run.record.steps.slice(0, run.positionAt(event) + 1).slice(-1);
}
