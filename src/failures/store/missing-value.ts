// The ways in which a get misses a stored value: it is overwritten, left behind in a move, not read, or with a later owner.

import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { attemptsOf, groupName, type Request, requestsOf } from '../record/requests.ts';
import { endOfText, stringsIn, type Write } from '../trail/find-variables.ts';
import { type Holding, VALUE_END_CHARS } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import { type Carrier, shardsIn, TEXT_CHARS_MIN } from './carrier.ts';

/** So many written texts are looked for, to see which RPCs move values. */
const SAMPLES_MAX = 40;
/** A text that needs no escapes in any message. */
const PLAIN = /^[\w .;-]+$/;

/** Has the text of an append taken the place of the old value? */
export function isOverwrite({ old, value, write }: Holding & { write?: Write | undefined }): boolean {
  if (write?.method !== 'append' || !stringsIn(old).some(Boolean)) return false;
  const isCut = typeof value === 'string' && value.endsWith(`(length ${write.text.length})`);
  return isCut || stringsIn(value).every((text) => text === write.text);
}

/** The first transfer of the key's shard from the group that has its value, if none of them has carried that value. */
export function emptyTransferAfter({ run, marks, answer }: Trail, holding: Holding): Carrier | undefined {
  const [shard, end] = [Number(marks[1]?.slice(1, -1)), endOf(holding)];
  const group = groupName(run, holding.step.node);
  const transfers = requestsOf(run).flatMap((request): Carrier | [] => {
    const isReply = groupName(run, request.to) === group;
    const { from, left, came } = isReply
      ? { from: request.to, left: request.replied, came: request.returned }
      : { from: request.from, left: request.sent, came: request.arrived };
    if (left === undefined || came === undefined || groupName(run, from) !== group) return [];
    const isBetween = left > holding.step.event && came < (answer?.replied ?? 0);
    const isAccepted = /^(ok)?$/i.test(String(request.err ?? ''));
    const isOfShard = request.key === undefined && shardsIn(run.value(request.args)).includes(shard);
    return isBetween && isAccepted && isOfShard ? { request, isReply, from, left } : [];
  });
  const contents = transfers.map(({ request, isReply }) => contentOf(run, request, isReply));
  // The record cuts a long message.
  if (!PLAIN.test(end) || contents.some((text) => text.includes(end) || text.endsWith('…'))) return undefined;
  return transfers.find((each) => movesValues(run, each));
}

/** Other RPCs only confirm or delete a shard, or have an encoding that hides its values. */
function movesValues(run: RecordedRun, { request, isReply }: Carrier): boolean {
  const samples = attemptsOf(run)
    .map(({ args }) => [run.value(args)].flat()[1])
    .flatMap((text) => (typeof text === 'string' && text.length >= TEXT_CHARS_MIN ? endOfText(text) : []))
    .slice(0, SAMPLES_MAX);
  return requestsOf(run).some(
    (each) => each.name === request.name && samples.some((text) => contentOf(run, each, isReply).includes(text)),
  );
}

function contentOf(run: RecordedRun, { args, value = -1 }: Request, isReply: boolean): string {
  return run.record.texts[isReply ? value : args] ?? '';
}

/**
 * The value that a server has when it answers a get, if the result is none of those that it has had since the request came.
 *
 * @param current the change that stores the missing write, and those after it.
 */
export function unreadValue(
  { run, holdings, answer, operation }: Trail,
  current: readonly Holding[],
): Holding | undefined {
  const { to, arrived = 0, replied = 0 } = answer ?? {};
  const result = run.value(operation?.value);
  if (operation?.method !== 'get' || typeof result !== 'string') return undefined;
  const own = holdings.filter(
    ({ step, path }) => step.node === to && step.event <= replied && path.join() === current[0]?.path.join(),
  );
  const start = own.findLastIndex(({ step }) => step.event < arrived);
  const isUnread = (each: Holding) =>
    current.some(({ whole }) => whole === each.whole) && !JSON.stringify(result).endsWith(`${endOf(each)}"`);
  return start >= 0 && own.slice(start).every(isUnread) ? own.at(-1) : undefined;
}

/** The answering group's last change of the key, if another group has then received the key and stored the write. */
export function copyOfFormerOwner(
  run: RecordedRun,
  answer: Request,
  { ofKey, store }: { ofKey: readonly (Holding & { carrier?: Carrier | undefined })[]; store: Holding },
): Holding | undefined {
  const isWith = (node: number, { step }: Holding) => groupName(run, step.node) === groupName(run, node);
  const last = ofKey.findLastIndex((each) => isWith(answer.to, each));
  const between = ofKey.slice(last + 1, ofKey.indexOf(store));
  return between.some((each) => each.carrier && isWith(store.step.node, each)) ? ofKey[last] : undefined;
}

/** Has the server's reply had the value that its clerk did not return? */
export function isInReply(run: RecordedRun, request: Request, holding: Holding): boolean {
  return contentOf(run, request, true).includes(`${endOf(holding)}"`);
}

/** Empty unless the variable has exactly one text. */
function endOf({ value }: Holding): string {
  const [text = '', other] = stringsIn(value);
  return other === undefined ? text.slice(-VALUE_END_CHARS) : '';
}
