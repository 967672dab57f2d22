import { field } from '../../record/describe-step.ts';
import { fileOperationsOf } from '../../record/file-operations.ts';
import { causesInJob } from '../job/job-causes.ts';
import type { KeyEvent } from '../key-event.ts';
import { stepsOf } from '../mistakes/detector.ts';
import {
  asksOneServer,
  deniedPut,
  earlyReply,
  localRead,
  needlessMaybe,
  owedAnswer,
} from '../mistakes/wrong-answer.ts';
import { falseHolder, keptLock, waitsForItself } from '../mistakes/wrong-lock.ts';
import { lostOnTheWay, orphanedShard, twoPlans, wrongOwner } from '../mistakes/wrong-shard.ts';
import { wrongCount, wrongSubmit } from '../mistakes/wrong-submit.ts';
import { VALUE_END_CHARS } from './holdings.ts';
import { keptMemory } from './kept-memory.ts';
import { isPassedOn } from './origins.ts';
import { renumberedRetry, reusedIds } from './request-ids.ts';
import { namedReads, READ, type StepCheck, type Trail } from './trail.ts';
import { wrongConfig } from './wrong-config.ts';
import { lostInRestore } from './wrong-state.ts';
import { appliedTwice, neverStored, setBack, skippedEntry } from './wrong-value.ts';

const OF_RESULTS = [
  deniedPut,
  needlessMaybe,
  falseHolder,
  earlyReply,
  localRead,
  wrongOwner,
  lostOnTheWay,
  renumberedRetry,
  reusedIds,
  appliedTwice,
  setBack,
  neverStored,
];
const OF_WAITS = [waitsForItself, keptLock, owedAnswer, asksOneServer, orphanedShard, wrongOwner];
const OF_STATE = [lostInRestore, twoPlans, wrongCount, wrongSubmit];

/** The first step on a trail that is wrong, with the steps that show why; undefined unless the run shows one. */
export function firstWrongStep(trail: Trail): readonly KeyEvent[] | undefined {
  const own = trail.failure.kind === 'liveness' ? OF_WAITS : OF_RESULTS;
  const checks: readonly StepCheck[] = trail.isJob ? [causesInJob] : [...own, ...OF_STATE];
  const eventOf = (found: readonly KeyEvent[]) =>
    found.find(({ role }) => role === 'mistake')?.event ?? Number.MAX_SAFE_INTEGER;
  const found = checks.map((check) => check(trail)).filter((each) => each !== undefined);
  return (
    found.sort((a, b) => eventOf(a) - eventOf(b))[0] ?? skippedEntry(trail) ?? wrongConfig(trail) ?? keptMemory(trail)
  );
}

/**
 * Has the step that a checker accuses gone wrong by itself? A read that reports its server's variable correctly has not, and
 * neither has a step whose state may have been spoiled by a restore or by a move of its shard.
 */
export function isOwnFault(trail: Trail, { event, index, client }: KeyEvent): boolean {
  const { run, failure, isJob, answer, holdings, marks, operation } = trail;
  if (isJob) return fileOperationsOf(run).some((each) => each.event === event);
  if (failure.kind === 'liveness' || operation?.method === 'acquire') return false;
  // A clerk that returns what a server has replied is right.
  if (operation?.end === event && operation.method !== 'release' && isPassedOn(trail)) return false;
  // A retry is rightly in the log twice, and of two reads that disagree, either may be right.
  if (answer?.replied !== event) return index === undefined && client === undefined;
  if (!READ.test(operation?.method ?? '')) {
    // Of a get and a put that contradict each other, either may be wrong.
    return (
      namedReads(trail).length === 0 &&
      marks.length < 2 &&
      !stepsOf(run, answer.to, 0, event).some(({ isRestart, installs }) => isRestart || installs)
    );
  }
  const value = field(run.value(answer.value), 'value');
  const own = holdings.filter(({ step }) => step.node === answer.to && step.event <= event);
  const since = own.findLastIndex(({ step }) => step.event < (answer.arrived ?? 0));
  const isStored = own
    .slice(Math.max(0, since))
    .some(({ whole = '' }) => whole.includes(String(value).slice(-VALUE_END_CHARS)));
  // Several writes in one step leave only the last value to be seen.
  const isExact = (run.step(event)?.applies?.length ?? 0) <= 1 && /^[\w ]+$/.test(String(value));
  return own.length > 0 && typeof value === 'string' && isExact && !isStored;
}
