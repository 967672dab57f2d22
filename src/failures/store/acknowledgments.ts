// Compares what a clerk was told with what had been committed by then.

import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { firstOf, msBetween, stepsOf } from '../obligations/obligation.ts';
import { field } from '../record/describe-step.ts';
import { showIdsIn } from '../record/request-ids.ts';
import { type Attempts, attemptsOf, type Request } from '../record/requests.ts';
import type { Write } from '../trail/find-variables.ts';
import { QUEUED_MS_MAX } from '../trail/holdings.ts';
import { READ, type Trail } from '../trail/trail.ts';
import { committedIn, type Entry, requestsFor, startedIn, valuesIn } from './entries.ts';
import { keyChangesOf } from './key-changes.ts';
import type { Answer, Link } from './link.ts';

/** Has a write returned with success, up to an event? An append of nothing needs no entry. */
export function isAcknowledged(run: RecordedRun, { method, text, end, value }: Write, until: number): boolean {
  const isWrite = method === 'put' || (method === 'append' && text !== '');
  return isWrite && end !== undefined && end <= until && (run.value(value) ?? 'OK') === 'OK';
}

/** The last reply to a write that its clerk has got, and that was no refusal. */
export function acknowledgmentOf(run: RecordedRun, write: Write): (Request & Answer) | undefined {
  const isAccepted = (request: Request): request is Request & Answer =>
    (request.returned ?? Number.NaN) <= (write.end ?? 0) && !isRefusal(run, request);
  return requestsFor(run, write).findLast(isAccepted);
}

/** A reply without the handouts' field for errors is known by what clerks usually do when they get it. */
function isRefusal(run: RecordedRun, { err, value = -1 }: Request): boolean {
  if (typeof err === 'string' && err !== '') return !/^(ok|success)$/i.test(err);
  return (retriesAfter(run).get(value) ?? 0) > 0;
}

/** By reply: how much more often a clerk has asked again after it than it has not. */
const retriesAfter = oncePerRun((run) => {
  const balances = new Map<number, number>();
  for (const operation of attemptsOf(run).filter(({ end }) => end !== undefined)) {
    const requests = requestsFor(run, operation);
    const lastSent = requests.at(-1)?.sent ?? 0;
    for (const { returned, value } of requests) {
      if (returned === undefined || value === undefined) continue;
      balances.set(value, (balances.get(value) ?? 0) + (lastSent >= returned ? 1 : -1));
    }
  }
  return balances;
});

/** A write that has been acknowledged although no server had applied it. */
export function uncommitted(trail: Trail, write: Write): Link | undefined {
  const { run } = trail;
  const { log } = keyChangesOf(trail);
  const { call, end = call } = write;
  const answer = acknowledgmentOf(run, write);
  const event = answer?.replied ?? end;
  if (log.committedFor(write).some(({ step }) => step.event <= event) || !wouldShow(trail, write, event))
    return undefined;
  if (answer === undefined) return { kind: 'unanswered', event, write };
  const { to, arrived } = answer;
  const own = log.startedFor(write).filter(({ step }) => step.node === to && step.event <= event);
  const isNoted = startedIn(run).length > 0;
  const mayStart = (step: RecordedStep) =>
    step.starts ?? (!isNoted && (trail.code?.hasEffect(step, 'propose') ?? true));
  // A retry may wait for the entry of an earlier attempt.
  const started = arrived === event ? own.findLast(({ step }) => step.event === event) : own.at(-1);
  const taken = started && takenBefore(run, started, event);
  if (started && taken) return { kind: 'other-entry', event, write, answer, started, taken };
  return started === undefined && !stepsOf(run, to, arrived - 1, event).some(mayStart)
    ? { kind: 'unlogged', event, write, answer }
    : { kind: 'too-early', event, write, answer, started };
}

/** Would the record show an entry of this write, if one had been applied? A design may encode its commands. */
function wouldShow(trail: Trail, write: Write, until: number): boolean {
  const { run } = trail;
  const requests = requestsFor(run, write);
  const isReplicated = ({ to }: Request) => stepsOf(run, to).some(({ role }) => role !== undefined);
  if (write.requests.length > 0 && !requests.some(isReplicated)) return false;
  const since = committedIn(run).filter(({ step }) => step.event > write.call && step.event <= until);
  // The record cuts a long command.
  if (since.some(({ command }) => run.record.texts[command]?.endsWith('…'))) return false;
  const isStarted = keyChangesOf(trail).log.startedFor(write).length > 0;
  return since.length === 0 || (isStarted && appliedAsStarted(run).length > 0) || showsWrites(run, write);
}

/** The entries that are applied in the form in which `Start` got them. A Raft may wrap or encode the commands. */
const appliedAsStarted = oncePerRun((run): readonly Entry[] => {
  const started = new Set(startedIn(run).map(({ command }) => command));
  return committedIn(run).filter(({ command }) => started.has(command));
});

/** Does the log have the key and the text of another write? */
function showsWrites(run: RecordedRun, { text }: Write): boolean {
  return textsInLog(run).some((other) => other !== text);
}

/** The texts of the writes whose key and text the log has. */
const textsInLog = oncePerRun((run): readonly string[] => {
  const values = new Set(committedIn(run).flatMap(({ command }) => valuesIn(run, command)));
  return attemptsOf(run).flatMap(({ args }) => {
    const [key, text] = [run.value(args)].flat();
    return typeof text === 'string' && text && values.has(String(key)) && values.has(text) ? text : [];
  });
});

/** The entry at an index that `Start` has returned, if the server has applied it shortly before an event. */
function takenBefore(run: RecordedRun, { step: { node, event }, index }: Entry, until: number): Entry | undefined {
  return firstOf(stepsOf(run, node, event, until), (step) => {
    const entry = step.applies?.find((each) => each.index === index);
    return entry && msBetween(run, step.event, until) <= QUEUED_MS_MAX ? { ...entry, step } : undefined;
  });
}

/** A write with the ids of an earlier operation. A versioned put needs none, and a clerk's get needs no new number. */
export function withSameIds(run: RecordedRun, write: Write): Link | undefined {
  const idsOf = ({ args }: Request) => showIdsIn(run.value(args));
  const request = acknowledgmentOf(run, write);
  if (request === undefined || idsOf(request) === '' || [run.value(write.args)].flat().length > 2) return undefined;
  const isTwin = (each: Attempts) =>
    each.call !== write.call &&
    (each.node !== write.node || !READ.test(each.method)) &&
    requestsFor(run, each).some(
      (other) => (other.arrived ?? Number.NaN) < request.replied && idsOf(other) === idsOf(request),
    );
  const twin = attemptsOf(run).find(isTwin);
  return twin && { kind: 'same-ids', event: request.sent, write, request, twin };
}

/**
 * A call of `Submit` that has succeeded, although its index went to the request of a later leader. Calls may be equal, and may reach
 * `Start` in any order. So every call that has reached it meanwhile must have lost its index, and must succeed in the same step.
 */
export function takenSubmit(run: RecordedRun): Link | undefined {
  return firstOf(run.record.steps, ({ node, event, returns = [] }): Link | undefined => {
    const calls = returns.filter(({ method, value }) => method === 'submit' && errorIn(run.value(value)) === 'OK');
    if (calls.length === 0) return undefined;
    const since = Math.min(...calls.map(({ calledAt }) => calledAt));
    const own = startedIn(run).filter(({ step }) => step.node === node && step.event >= since && step.event <= event);
    const [started] = own;
    const taken = started && takenBefore(run, started, event);
    if (!started || !taken || own.length > calls.length || !own.every((each) => hasRival(run, each))) return undefined;
    const answer = { to: node, name: run.method('submit'), arrived: started.step.event, replied: event, err: 'OK' };
    return { kind: 'other-entry', event, write: undefined, answer, started, taken };
  });
}

/** The course's own tests return a list. */
function errorIn(result: Json): Json | undefined {
  return Array.isArray(result) ? result[0] : field(result, 'err');
}

/** Has a later leader got the same index from `Start`, and applied that index in the same term? */
function hasRival(run: RecordedRun, { step, index }: Entry): boolean {
  const termIn = ({ node, event }: RecordedStep) => run.statusAt(node, event).role?.term ?? 0;
  return startedIn(run)
    .filter((rival) => rival.index === index && termIn(rival.step) > termIn(step))
    .some((rival) =>
      stepsOf(run, rival.step.node, rival.step.event).some(
        (each) => each.applies?.some((entry) => entry.index === index) && termIn(each) === termIn(rival.step),
      ),
    );
}
