import type { KeyEvent } from '../obligations/key-event.ts';
import { stepsOf } from '../obligations/obligation.ts';
import { field } from '../record/describe-step.ts';
import { fileOperationsOf } from '../record/file-operations.ts';
import { VALUE_END_CHARS } from './holdings.ts';
import { isPassedOn } from './origins.ts';
import { namedReads, READ, type Trail } from './trail.ts';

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
