import { showNumber } from '../../../base/show-number.ts';
import { exitWhenFinished, parallelMaps, reduceAfterMaps } from '../../../contract/mapreduce.ts';
import { OUTCOME } from '../../../harness/nodes/variables/line-log.ts';
import type { RecordedMessage } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { describeDifference } from '../../own-code/variable-history.ts';
import { field, nameOf } from '../../record/describe-step.ts';
import { fileOperationsOf, showFileOperation } from '../../record/file-operations.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { attemptAt, showReply, showTask, type TaskAttempt, taskAttemptsOf } from '../../record/task-attempts.ts';
import type { Focus } from '../../slice/focus.ts';
import type { Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { asMistake, cause, consequence, firstOf, mistake, msBetween, seen, stepsOf } from '../obligation.ts';
import { coordinatorOf, exitsOf, lastDone } from './job-steps.ts';

const END = Number.POSITIVE_INFINITY;

/** A worker reports a task only when its files are in place. */
export const reportsLast: Obligation<Trail> = ({ run }) => {
  const attempts = taskAttemptsOf(run);
  const [exit] = idleExitsOf(run);
  const found = attempts.map((attempt) => {
    const { report, files, kind } = attempt;
    // After the next request for a task, a file may belong to one that reads nothing and has no keys.
    const asking = run.record.messages.find(
      ({ from, method, sent }) =>
        from === attempt.node && method === attempt.given.method && sent > (report?.sent ?? END),
    );
    const late = files.filter(({ event, isChange, operation }) => {
      return isChange && operation !== 'remove' && event >= (report?.sent ?? END) && event < (asking?.returned ?? END);
    });
    if (report === undefined || late.length === 0 || isReported(run, attempt, report.sent)) return undefined;
    const use = fileOperationsOf(run).find(
      (each) =>
        each.operation === 'read' &&
        each.node !== attempt.node &&
        late.some(({ target, event }) => target === each.name && event > each.event),
    );
    const next = kind === 'map' ? attempts.find((each) => each.kind === 'reduce')?.given.returned : exit?.event;
    const last = late.findLast(({ target, event }) => (use ? target === use.name : event > (next ?? END)));
    if (last === undefined) return undefined;
    const done = last.operation === 'rename' ? `renamed ${last.name} to` : 'written';
    const what = `calls ${nameOf(report)} before it has ${done} ${last.target}`;
    return [
      { ...mistake(run, report.sent, what, 'report-last'), effect: 'send' as const },
      ...(use === undefined ? [] : [consequence(run, use.event, showFileOperation(use))]),
      cause(run, last.event, showFileOperation(last), last.operation === 'rename' ? { effect: 'rename' } : {}),
    ];
  });
  return found.find((each) => each?.some(({ role }) => role === 'consequence')) ?? found.find(Boolean);
};

/** A worker does the task that its reply names. Go leaves a field as it is if the reply has a zero there. */
export const runsGivenTask: Obligation<Trail> = ({ run }) => {
  const attempts = taskAttemptsOf(run);
  const fieldsOf = (reply: RecordedMessage | undefined) => field(run.value(reply?.value), 'reply') ?? {};
  return firstOf(attempts, ({ node, given, task, files }) => {
    const earlier = attempts.findLast((each) => each.node === node && each.given.sent < given.sent)?.given;
    const twin = attempts.find((each) => each.task === task && each.given.value !== given.value)?.given;
    const [name] =
      Object.entries(fieldsOf(given)).find(([each, value]) => {
        const kept = field(fieldsOf(earlier), each);
        return value === 0 && kept && kept === field(fieldsOf(twin), each);
      }) ?? [];
    if (name === undefined || files.length === 0) return undefined;
    const what = `is given ${showReply(run, given)}, but reads ${task}, as for ${name} ${field(fieldsOf(twin), name)} of its last task`;
    return [{ ...mistake(run, given.returned ?? 0, what, 'fresh-reply'), effect: 'send' as const }];
  });
};

/** The coordinator hands out no reduce task while a map task is open. */
export const reducesAfterMaps: Obligation<Trail> = (trail) => {
  const { run, failure } = trail;
  const attempts = taskAttemptsOf(run);
  const maps = attempts.filter(({ kind }) => kind === 'map');
  const isWitnessed = failure.property === reduceAfterMaps.name;
  const named = failure.evidence.find(({ role }) => isWitnessed && role === 'consequence');
  return firstOf(named ? [attemptAt(run, named.event) ?? []].flat() : attempts, ({ kind, given, files }) => {
    const { replied = 0 } = given;
    const sources = new Set(files.map(({ lastWrite }) => attemptAt(run, lastWrite?.event)?.task));
    const open = maps.find((map) => !isReported(run, map, replied) && !sources.has(map.task));
    if (kind !== 'reduce' || (open === undefined && named === undefined && maps.length > 0)) return undefined;
    const state = open ? `${showTask(run, open)} has not been reported` : 'a file has not been mapped';
    const what = `gives ${run.name(given.from)} ${showReply(run, given)}, although ${state}`;
    // That proves nothing: a coordinator may learn of a task's end from its files, and a worker may wait for them.
    return [...surplusReport(trail, replied), cause(run, replied, what, partingFrom(trail, 'map', replied))];
  });
};

/** The first condition that goes another way in a step than in all steps that hand out a task of one kind. */
function partingFrom({ run, code }: Trail, kind: TaskAttempt['kind'], event: number): Focus {
  if (code === undefined) return {};
  const ranAt = (at: number | undefined) => code.ranIn(run.step(at)!);
  const usual = taskAttemptsOf(run).flatMap((each) => (each.kind === kind ? ranAt(each.given.replied) : []));
  const ran = ranAt(event);
  const parting = ran.find(({ statement, outcome }) => {
    const same = usual.filter((each) => each.statement === statement && each.outcome !== OUTCOME.none);
    return outcome !== OUTCOME.none && same.length > 0 && same.every((each) => each.outcome !== outcome);
  });
  return { effect: 'reply', ...(parting && { site: code.siteOf(parting.statement) }) };
}

/** Neither the coordinator nor a worker ends while there is work left. */
export const endsWhenDone: Obligation<Trail> = (trail) => {
  const { run, failure } = trail;
  const attempts = taskAttemptsOf(run);
  const coordinator = coordinatorOf(run);
  const exits = idleExitsOf(run);
  const isHang = failure.kind === 'liveness';
  const isDeserted = run.record.nodes.every((_, node) => node === coordinator || !run.statusAt(node, END).isUp);
  const exit = isHang ? exits.at(-1) : exits[0];
  if (exit === undefined || (isHang && !isDeserted)) return undefined;
  const order = run.record.messages.findLast(({ from }) => from === exit.node);
  const until = order?.replied ?? exit.event;
  const open = attempts.find((attempt) => !isReported(run, attempt, until));
  if (open === undefined && failure.property !== exitWhenFinished.name) return undefined;
  const state = open === undefined ? '' : `, although ${showTask(run, open)} has not been reported`;
  return endingOf(trail, exit, state);
};

/** The steps in which a process decides to end. @param state a clause about the work that is left. */
export function endingOf(trail: Trail, { node, event }: { node: number; event: number }, state: string): KeyEvent[] {
  const { run } = trail;
  const order = run.record.messages.findLast(({ from, returned }) => from === node && returned !== undefined);
  if (order?.replied !== undefined && order.returned !== undefined)
    return [
      ...surplusReport(trail, order.replied),
      cause(
        run,
        order.replied,
        `replies ${showReply(run, order)} to ${run.name(node)}${state}`,
        partingFrom(trail, 'reduce', order.replied),
      ),
      cause(run, order.returned, 'exits after this reply', { effect: 'return' }),
    ];
  const last = (node === coordinatorOf(run) && lastDone(trail, event)) || stepsOf(run, node, 0, event).at(-1);
  const what = node === coordinatorOf(run) ? `returns true from ${run.method('done')}()` : 'exits';
  return last === undefined
    ? []
    : [...surplusReport(trail, event), cause(run, last.event, what + state, { effect: 'return' })];
}

/** The last report before an event that changes the coordinator's state, although the task had been reported before. */
function surplusReport({ run, code }: Trail, until: number): KeyEvent[] {
  const attempts = taskAttemptsOf(run);
  // The request that reports a task may also ask for the next one.
  const giving = new Set(run.step(attempts[0]?.given.replied)?.changes?.map(([, , site]) => site));
  const found = attempts.flatMap((attempt) => {
    const step = run.step(attempt.report?.arrived);
    if (step === undefined || step.event > until || !isReported(run, attempt, step.event - 1)) return [];
    const change = code?.variables
      .differencesIn(step)
      .findLast(({ site, after }) => !giving.has(site) && !after?.startsWith('at '));
    if (change === undefined) return [];
    const what = `gets a second report of ${showTask(run, attempt)}, and changes ${describeDifference(change)}`;
    const counts = cause(run, step.event, what, { site: change.site });
    return [Math.abs(Number(change.after) - Number(change.before)) === 1 ? asMistake(counts) : counts];
  });
  return found.sort((a, b) => a.event - b.event).slice(-1);
}

/** No worker is idle while another one runs all tasks of a phase. */
export const workersShareTasks: Obligation<Trail> = ({ run, failure }) => {
  const kind = failure.property === parallelMaps.name ? 'map' : 'reduce';
  const attempts = taskAttemptsOf(run).filter((each) => each.kind === kind);
  const durationOf = ({ given, report }: TaskAttempt) => msBetween(run, given.returned ?? 0, report?.sent);
  const busy = attempts.find((each) => 2 * durationOf(each) >= Math.max(...attempts.map(durationOf)));
  const request = run.record.messages.findLast(
    ({ from, sent }) => from !== busy?.node && sent < (busy?.report?.sent ?? END),
  );
  if (busy === undefined || request?.arrived === undefined) return undefined;
  const { from, arrived, replied = END, returned } = request;
  const meanwhile = `while ${run.name(busy.node)} runs ${showTask(run, busy)}`;
  if (returned === undefined || replied > (busy.report?.sent ?? END))
    return [cause(run, arrived, `lets ${nameOf(request)} from ${run.name(from)} wait ${meanwhile}`)];
  const answer = `replies ${showReply(run, request)} to ${run.name(from)}`;
  const next = run.record.messages.find((each) => each.from === from && each.sent >= returned);
  const pause = next && `sends its next request only ${showNumber(msBetween(run, returned, next.sent))} ms later`;
  const reaction = cause(run, returned, `${pause ?? 'asks for no more tasks'}, ${meanwhile}`, {
    effect: next ? 'sleep' : 'return',
  });
  if (replied < (busy.given.replied ?? 0))
    return [next ? seen(run, replied, answer) : cause(run, replied, answer), reaction];
  return [cause(run, replied, `${answer} ${meanwhile}`)];
};

/** The exits of processes without an open task. The application of the crash test ends its worker in the middle of one. */
function idleExitsOf(run: RecordedRun): ReturnType<typeof exitsOf> {
  return exitsOf(run).filter(({ node }) => !taskAttemptsOf(run).some((each) => each.node === node && !each.report));
}

/** Has a report of the task, by any worker, reached the coordinator up to an event? */
export function isReported(run: RecordedRun, { task }: TaskAttempt, until: number): boolean {
  return taskAttemptsOf(run).some((each) => each.task === task && (each.report?.arrived ?? Number.NaN) <= until);
}
