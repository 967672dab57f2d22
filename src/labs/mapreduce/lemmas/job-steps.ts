// Finds the steps of a job's coordinator.

import { basename } from 'node:path';
import { cause, type KeyEvent, mistake } from '../../../failures/obligations/key-event.ts';
import { type Facts, stepsOf } from '../../../failures/obligations/obligation.ts';
import { isCondition, type Ran } from '../../../failures/own-code/code-of-run.ts';
import { type Difference, describeDifference, nameIn } from '../../../failures/own-code/variable.ts';
import type { Focus } from '../../../failures/slice/focus.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { isReported, showTask, type TaskAttempt, taskAttemptsOf } from './task-attempts.ts';

export function coordinatorOf({ record }: RecordedRun): number {
  return record.nodes.findIndex(({ name }) => name === 'coordinator');
}

/** The last step, up to an event, in which the coordinator is asked whether the job is done. */
export function lastDone({ run, code }: Facts, until: number): RecordedStep | undefined {
  const isDone = (inside: number) => /\bdone$/i.test(code?.code.functions[inside]?.name ?? '');
  return stepsOf(run, coordinatorOf(run), 0, until).findLast((step) =>
    code?.ranIn(step).some(({ statement }) => isDone(statement.function)),
  );
}

/** The events in which the coordinator gives out the tasks of one kind. */
export function givingsOf(run: RecordedRun, kind: TaskAttempt['kind']): number[] {
  return taskAttemptsOf(run).flatMap((each) => (each.kind === kind ? each.given.sent : []));
}

/** The requests for a task that have reached the coordinator, and that have surely brought none. */
export function idleRequestsOf(run: RecordedRun): RecordedMessage[] {
  const attempts = taskAttemptsOf(run);
  const givings = new Set(attempts.map(({ given }) => given.rpc));
  const methods = new Set([...givings].map(({ method }) => method));
  const coordinator = coordinatorOf(run);
  const requests = run.record.messages.filter(
    ({ to, method, arrived, isCopy }) => to === coordinator && methods.has(method) && arrived !== undefined && !isCopy,
  );
  const lasts = new Map(requests.map((each) => [each.from, each]));
  const isBusy = ({ from, sent }: RecordedMessage) =>
    attempts.some(
      ({ node, given, report }) => node === from && given.sent < sent && sent < (report?.sent ?? Number.MAX_VALUE),
    );
  // A worker that asks no more may have crashed before it could begin its task.
  const isIdle = (each: RecordedMessage) =>
    each.replied === undefined ? run.statusAt(each.from, Number.MAX_VALUE).isUp : lasts.get(each.from) !== each;
  return requests.filter((each) => !givings.has(each) && isIdle(each) && each.lost === undefined && !isBusy(each));
}

/**
 * The line at which a step parts from the usual ones: a condition that never goes their way, a line that only it runs, or the line
 * before one that it leaves out. If it runs like them, the line of its first change.
 */
export function partingFrom({ run, code }: Facts, event: number, usualEvents: readonly number[]): Focus {
  if (code === undefined) return {};
  const ranAt = (at: number) => [run.step(at) ?? []].flat().flatMap((step) => code.ranIn(step));
  const ran = ranAt(event);
  const usual = usualEvents.filter((each) => each !== event).map(ranAt);
  const has = (all: readonly Ran[], { statement }: Ran) => all.some((each) => each.statement === statement);
  const turn = ran.filter(isCondition).find(({ statement }) => {
    const own = ran.flatMap((each) => (each.statement === statement ? each.outcome : []));
    const others = usual.map((all) => all.filter((each) => each.statement === statement && isCondition(each)));
    const reached = others.filter(({ length }) => length > 0);
    return reached.length > 0 && reached.every((all) => all.some(({ outcome }) => !own.includes(outcome)));
  });
  const [example = []] = usual;
  const added = ran.find((each) => usual.length > 0 && !usual.some((all) => has(all, each)));
  const left = example.findIndex((each) => !has(ran, each) && usual.every((all) => has(all, each)));
  const parting = turn ?? added ?? example.slice(0, Math.max(left, 0)).findLast((each) => has(ran, each));
  const changed = code.statementAt(run.step(event)?.changes?.[0]?.[2] ?? -1);
  const statement = parting?.statement ?? changed ?? ran.at(-1)?.statement;
  return statement ? { site: code.siteOf(statement) } : {};
}

/**
 * The last report before an event that changes the coordinator's state, although the task had been reported before. That is a
 * mistake if it changes a counter that is more than a statistic, or stores a file of the task.
 */
export function surplusReport({ run, code }: Facts, until: number, file?: string): KeyEvent[] {
  const attempts = taskAttemptsOf(run);
  // The request that reports a task may also ask for the next one.
  const giving = new Set(run.step(attempts[0]?.given.sent)?.changes?.map(([, , site]) => site));
  const isCount = ({ path, before, after }: Difference) =>
    Math.abs(Number(after) - Number(before)) === 1 &&
    code?.isUsed(nameIn(path.findLast((segment) => segment.startsWith('.')) ?? '')) === true;
  const found = attempts.flatMap((attempt) => {
    const step = run.step(attempt.report?.arrived);
    if (step === undefined || step.event > until || !isReported(run, attempt, step.event - 1)) return [];
    const changes = (code?.variables.differencesIn(step) ?? []).filter(
      ({ site, after }) => !giving.has(site) && !after?.startsWith('at '),
    );
    const counted = changes.findLast((each) =>
      file === undefined ? isCount(each) : storesFile(attempt, step, each.site, file),
    );
    const change = file === undefined ? (counted ?? changes.at(-1)) : counted;
    if (change === undefined) return [];
    const what: Action = {
      kind: 'counts-second-report',
      task: showTask(run, attempt),
      change: describeDifference(change),
    };
    const { site } = change;
    if (counted === undefined) return [cause(run, step.event, what, { site })];
    return [{ ...mistake(run, step.event, what, 'mapreduce.re-execution/count-once'), site }];
  });
  return found.sort((a, b) => a.event - b.event).slice(-1);
}

/** Does a statement store the name of a file that an attempt has made? A difference shows too little of a list to tell. */
function storesFile({ files }: TaskAttempt, { changes = [] }: RecordedStep, site: number, file: string): boolean {
  return (
    files.some(({ isChange, target }) => isChange && basename(target) === file) &&
    changes.some(([, value, own]) => own === site && JSON.stringify(value).includes(`${file}\\"`))
  );
}
