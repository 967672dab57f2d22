import type { KeyEvent } from '../obligations/key-event.ts';
import { cause } from '../obligations/obligation.ts';
import { divergenceCauses } from '../obligations/services/restored-state.ts';
import { describeStep, field } from '../record/describe-step.ts';
import type { Json } from '../record/recorded-run.ts';
import type { Request } from '../record/requests.ts';
import type { Focus } from '../slice/focus.ts';
import { keyStoryOf } from '../store/key-story.ts';
import { changeOutOfOrder } from './config-changes.ts';
import { costlyStep } from './costly-step.ts';
import { type Holding, VALUE_END_CHARS } from './holdings.ts';
import { fateOf } from './touches.ts';
import { mainWriteIn, missedWrites, namedReads, READ, type Trail } from './trail.ts';

const ORIGINS_MAX = 2;

/**
 * The steps in which a wrong result, or the state that keeps an operation waiting, was made. They are for a run that does not
 * prove any step wrong, so none of them is accused.
 */
export function originsOn(trail: Trail): KeyEvent[] {
  const { kind } = trail.failure;
  if (trail.isJob) return [];
  const ofState = [...(divergenceCauses(trail) ?? []), ...changeOutOfOrder(trail)];
  const all =
    kind === 'performance' && (trail.key !== undefined || trail.operation === undefined)
      ? costlyStep(trail)
      : [...ofState, ...(kind === 'liveness' || trail.operation?.end === undefined ? [] : ofResult(trail))];
  return all
    .filter((each, place) => all.findIndex(({ event }) => event === each.event) === place)
    .slice(0, ORIGINS_MAX)
    .map((each, place) => (place === 0 ? { ...each, isMain: true } : each));
}

/** A step in its usual words. */
function told(trail: Trail, event: number | undefined, focus: Focus): KeyEvent[] {
  const step = trail.run.step(event);
  if (step === undefined) return [];
  const request = [trail.answer ?? [], trail.requests].flat().find(({ replied }) => replied === event);
  const { text } = request === undefined ? describeStep(trail.run, step) : fateOf(trail.run, request);
  return [{ ...cause(trail.run, step.event, text), ...focus }];
}

/** The error or the value in the last reply that the failed operation got. */
function contentOf({ run, answer }: Trail): Json | undefined {
  return answer?.err === 'OK' || !answer?.err ? field(run.value(answer?.value), 'value') : answer.err;
}

/** Has the clerk returned what a server replied? Otherwise it has made the result itself. */
export function isPassedOn(trail: Trail): boolean {
  const { run, operation, answer } = trail;
  const result = run.record.texts[operation?.value ?? -1] ?? '';
  const returnsOldValue = operation?.method === 'append' && result.startsWith('"');
  const content = contentOf(trail) ?? (returnsOldValue ? run.value(answer?.value) : undefined);
  const isEmptyWrite = content === '' && !READ.test(operation?.method ?? '') && !returnsOldValue;
  // A read that returns a plain string has no way to pass on an error.
  if (READ.test(operation?.method ?? '') && content === answer?.err && result.startsWith('"')) return false;
  return (
    answer !== undefined && (typeof content !== 'string' || isEmptyWrite || result.includes(JSON.stringify(content)))
  );
}

function ofResult(trail: Trail): KeyEvent[] {
  const { operation, answer, holdings, entries } = trail;
  if (operation === undefined) return [];
  const until = answer?.replied ?? 0;
  const isDone = answer?.err === 'OK' || !answer?.err;
  const content = contentOf(trail);
  const isRead = READ.test(operation.method);
  const reply = told(
    trail,
    answer?.replied,
    isRead && isDone
      ? { effect: 'reply', field: typeof content === 'string' || content ? 'value' : undefined }
      : field(trail.run.value(answer?.value), 'err') === undefined
        ? { effect: 'reply' }
        : { field: 'err' },
  );
  if (answer === undefined || !isPassedOn(trail) || /^(acquire|release)$/.test(operation.method))
    return [...told(trail, operation.end, { effect: 'return' }), ...reply];
  // The key's last writer is of interest only if the write that has gone wrong cannot be followed.
  const { stores: [first, again] = [], turn } = (isRead && trail.code && keyStoryOf(trail, trail.code)) || {};
  const last = again ?? turn;
  if (first && last) return [last, first].flatMap(({ step, site }) => told(trail, step.event, { site }));
  const held = holdings.findLast(({ step }) => step.node === answer.to && step.event <= until);
  const entry = held === undefined ? entries.findLast(({ event }) => event <= until) : undefined;
  const writer =
    held === undefined
      ? told(trail, entry?.event, mainWriteIn(trail, entry?.event))
      : told(trail, held.step.event, { site: held.site });
  const reads = namedReads(trail).flatMap(({ requests }) =>
    told(trail, requests.findLast(({ returned }) => returned !== undefined)?.replied, { field: 'version' }),
  );
  if (!isRead) return [...reads.slice(-1), ...reply, ...writer];
  const isWrite = ({ written, err, replied = until }: Request) =>
    written !== undefined && err === 'OK' && replied < until;
  const write = (missedWrites(trail).at(-1)?.requests ?? trail.requests).findLast(isWrite);
  // A read returns what the last write, or a later restore or move, has left.
  if (held?.whole !== undefined && !isFaithful(held, content)) return reply;
  return [...writer, ...told(trail, write?.replied, {}), ...reply];
}

function isFaithful(held: Holding | undefined, content: unknown): boolean {
  return typeof content === 'string' && content !== '' && !!held?.whole?.includes(content.slice(-VALUE_END_CHARS));
}
