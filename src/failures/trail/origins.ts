import type { KeyEvent } from '../obligations/key-event.ts';
import { cause, endOf } from '../obligations/obligation.ts';
import { divergenceCauses } from '../obligations/services/restored-state.ts';
import { overlaps } from '../own-code/variable.ts';
import { describeStep, field, shorten } from '../record/describe-step.ts';
import type { Json } from '../record/recorded-run.ts';
import { groupName, type Request, requestsOf, showRequest } from '../record/requests.ts';
import type { Focus } from '../slice/focus.ts';
import { changeOutOfOrder } from './config-changes.ts';
import { costlyStep } from './costly-step.ts';
import { handoversOf } from './handovers.ts';
import { type Holding, serviceChanges, VALUE_END_CHARS } from './holdings.ts';
import { numberOutOfOrder } from './numbers.ts';
import { fateOf } from './touches.ts';
import { mainWriteIn, missedWrites, namedReads, overwritesOf, READ, type Trail } from './trail.ts';

const ORIGINS_MAX = 2;

/**
 * The steps in which a wrong result, or the state that keeps an operation waiting, was made. They are for a run that does not
 * prove any step wrong, so none of them is accused.
 */
export function originsOn(trail: Trail): KeyEvent[] {
  const { kind } = trail.failure;
  if (trail.isJob) return [];
  const ofState = [...(divergenceCauses(trail) ?? []), ...numberOutOfOrder(trail), ...changeOutOfOrder(trail)];
  const all =
    kind === 'performance' && (trail.key !== undefined || trail.operation === undefined)
      ? costlyStep(trail)
      : [
          ...ofState,
          ...(kind === 'liveness' || trail.operation?.end === undefined ? ofLostShard(trail) : ofResult(trail)),
        ];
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
  const [content, result] = [contentOf(trail), run.record.texts[operation?.value ?? -1] ?? ''];
  const isEmptyWrite = content === '' && !READ.test(operation?.method ?? '');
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
      : { field: 'err' },
  );
  if (answer === undefined || !isPassedOn(trail) || /^(acquire|release)$/.test(operation.method))
    return [...told(trail, operation.end, { effect: 'return' }), ...reply];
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
  const since = write?.replied ?? 0;
  const overwrite = overwritesOf(trail).find(
    ({ step }) => step.event > (write?.replied ?? until) && step.event <= until,
  );
  const stored = holdings.findLast(({ step }) => step.node === write?.to && step.event <= since);
  // A read returns what the last write, or a later restore or move, has left.
  return [
    ...(write === undefined || String(content).includes(String(write.written))
      ? []
      : ofMissedWrite(trail, write, stored)),
    ...told(trail, overwrite?.step.event, { site: overwrite?.site ?? -1 }),
    ...writer.filter(({ event }) => event > since),
    ...(isFaithful(held, content) ? [] : reply),
    ...told(trail, write?.replied, stored === undefined ? {} : { site: stored.site }),
    ...reply,
  ];
}

function isFaithful(held: Holding | undefined, content: unknown): boolean {
  return typeof content === 'string' && content !== '' && !!held?.whole?.includes(content.slice(-VALUE_END_CHARS));
}

/** One group has taken a write, and another one has answered without it. */
function ofMissedWrite(trail: Trail, write: Request, stored: Holding | undefined): KeyEvent[] {
  const { run, answer, holdings, key = '' } = trail;
  const { to = -1, replied: until = 0 } = answer ?? {};
  const [text, since = 0] = [JSON.stringify(write.written).slice(1, -1), write.replied];
  const isFrom = (node: number) => groupName(run, node) === groupName(run, write.to);
  const handovers = handoversOf(trail).filter(({ from, came }) => isFrom(from) && came > since && came <= until);
  const [first] = handovers;
  if (
    first !== undefined &&
    stored?.whole?.includes(text.slice(-VALUE_END_CHARS)) &&
    !handovers.some((each) => each.text.includes(text))
  ) {
    const what = `sends ${shorten(key)} to ${run.name(first.to)} without ${shorten(write.written ?? null)}`;
    const executes = `executes ${showRequest(run, write)}, which its group does not hand over`;
    return [
      { ...cause(run, stored?.step.event ?? since, executes), site: stored?.site ?? -1, isUnchecked: true },
      { ...cause(run, first.left, what), ...first.focus },
    ];
  }
  if (isFrom(to) || holdings.some(({ step }) => step.node === to && step.event <= until)) return [];
  // The group has never had the key, so the question is why it serves the shard.
  const change = lastChangeOfShard(trail, to, until);
  const what = `last changes its variables for the shard of ${shorten(key)}, without having got that key`;
  return change === undefined ? [] : [{ ...cause(run, change.event, what), site: change.site }];
}

function lastChangeOfShard({ run, code, state, marks: [, shard] }: Trail, server: number, until: number) {
  const changes = run.record.steps.flatMap((step) =>
    code === undefined || step.node !== server || step.event > until || step.told === 'boot'
      ? []
      : serviceChanges(code, step).flatMap(([path, value, site]) =>
          path.includes(shard ?? '') &&
          state.some((each) => overlaps(each, path)) &&
          value !== null &&
          !path.join('').includes('["')
            ? { event: step.event, site, isData: typeof value !== 'string' }
            : [],
        ),
  );
  const last = changes.filter(({ event }) => event === changes.at(-1)?.event);
  return last.find(({ isData }) => isData) ?? last[0];
}

/** The key of a waiting operation has been sent and confirmed but never stored, or its last copy has been removed. */
function ofLostShard(trail: Trail): KeyEvent[] {
  const { run, holdings, key = '', marks } = trail;
  const now = new Map(holdings.map((each) => [`${each.step.node} ${each.path.join('')}`, each]));
  const isKept = [...now.values()].some(({ whole }) => whole !== undefined);
  const removals = holdings.filter(({ whole }) => whole === undefined);
  const last = removals.at(-1);
  if (marks.length < 2) return [];
  const handovers = handoversOf(trail);
  const handover = handovers.findLast(({ request, left }) => request.sent === left && request.err === 'OK');
  const isStored = holdings.some(
    ({ step, whole }) =>
      whole !== undefined &&
      step.event >= (handovers.find(({ text }) => text === handover?.text)?.came ?? 0) &&
      groupName(run, step.node) === groupName(run, handover?.to ?? -1),
  );
  const confirms = `replies OK to ${handover && showRequest(run, handover.request)}, but its group never stores ${shorten(key)}`;
  const confirmation: KeyEvent[] =
    handover === undefined || isStored
      ? []
      : [{ ...cause(run, handover.request.replied ?? 0, confirms), field: 'err' }];
  if (holdings.length === 0) return lastMove(trail);
  if (isKept || last === undefined) return confirmation;
  const removes = `removes the last copy of ${shorten(key)} that any server has`;
  // The leader has decided that, and has put the decision into the log.
  const proposal = handovers.findLast(
    ({ from, request: { returned = Number.NaN } }) =>
      groupName(run, from) === groupName(run, last.step.node) && returned < last.step.event,
  )?.request;
  const goesOn = `gets ${shorten(proposal?.err ?? null)} for ${proposal && showRequest(run, proposal)}`;
  const reaction: KeyEvent[] =
    proposal?.err && proposal.err !== 'OK' && run.step(proposal.returned)?.persists
      ? [{ ...cause(run, proposal.returned ?? 0, `${goesOn}, and appends to its log`), effect: 'propose' }]
      : [];
  return [...reaction, ...confirmation, { ...cause(run, last.step.event, removes), site: last.site }];
}

/** Both ends of the last request between groups about the shard of a key that no server has ever had. */
function lastMove(trail: Trail): KeyEvent[] {
  const {
    run,
    marks: [, shard = ''],
    answer,
  } = trail;
  const names = new RegExp(`"shard\\w*":${shard.slice(1, -1)}\\b`, 'i');
  const isWaitingGroup = (node: number) => groupName(run, node) === groupName(run, answer?.to ?? -1);
  const move = requestsOf(run).findLast(
    ({ from, to, args, err, returned }) =>
      !run.isClient(from) &&
      [from, to].some(isWaitingGroup) &&
      returned !== undefined &&
      err !== 'ErrWrongLeader' &&
      names.test(run.record.texts[args] ?? ''),
  );
  if (move?.returned === undefined || move.replied === undefined) return [];
  const reply = cause(run, move.replied, fateOf(run, move).text, { field: 'err' });
  const what = `gets ${shorten(move.err ?? null)} for ${showRequest(run, move)}, and sends no other request about that shard`;
  // A request that is repeated until the end is a wait.
  if (move.sent >= endOf(run)) return [];
  const reaction = cause(run, move.returned, what, { effect: 'send' });
  return move.err === 'OK' ? [reply, reaction] : [reaction, reply];
}
