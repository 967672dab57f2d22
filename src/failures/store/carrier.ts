import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { attemptsOf, groupName, type Request, requestsOf } from '../record/requests.ts';
import { stringsIn } from '../trail/find-variables.ts';
import { type Holding, VALUE_END_CHARS } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';

/** A request that pushes a value to a group, or the reply to a pull. */
export interface Carrier {
  request: Request;
  isReply: boolean;
  from: number;
  /** The event of its sending. */
  left: number;
}

/** A shorter text may be in a message by chance. */
export const TEXT_CHARS_MIN = 3;

/**
 * The first message that has brought a key's new value to its group. The record of a course's test lacks the maps in messages,
 * but the value shows in the variables of the step that puts the message into the log.
 *
 * @param since the event after which the message has arrived.
 * @param isOfClerk tells the requests that read or write the key.
 */
export function carrierOf(
  run: RecordedRun,
  { step, value }: Holding,
  { since, isOfClerk }: { since: number; isOfClerk: (request: Request) => boolean },
): Carrier | undefined {
  const end = stringsIn(value)[0]?.slice(-VALUE_END_CHARS) ?? '';
  if (end.length < TEXT_CHARS_MIN) return undefined;
  const group = groupName(run, step.node);
  for (const request of requestsOf(run)) {
    const isReply = groupName(run, request.from) === group;
    if (isOfClerk(request) || (!isReply && groupName(run, request.to) !== group)) continue;
    const { from, left, came, text } = isReply
      ? { from: request.to, left: request.replied, came: request.returned, text: request.value }
      : { from: request.from, left: request.sent, came: request.arrived, text: request.args };
    if (left === undefined || came === undefined || came <= since || came > step.event) continue;
    const isRefused = Boolean(request.err) && !/^ok$/i.test(String(request.err));
    if (!isReply && isRefused && (request.replied ?? step.event) < step.event) continue;
    const content = run.record.texts[text ?? -1] ?? '';
    const seen = content.includes('"unread"') ? JSON.stringify(run.step(came)?.changes ?? []) : '';
    if (content.includes(end) || seen.includes(end)) return { request, isReply, from, left };
  }
  return undefined;
}

/** Tells the requests that read or write a key from those that move it. */
export function isOfClerkIn(run: RecordedRun, key: string | undefined): (request: Request) => boolean {
  const own = attemptsOf(run).filter(({ args }) => [run.value(args)].flat()[0] === key);
  const clerks = new Set(own.map(({ node }) => node));
  return (request) => clerks.has(request.from) || request.key !== undefined;
}

/** The numbers of the shards that a request names. */
export function shardsIn(args: Json): number[] {
  const named = Object.entries(args ?? {}).flatMap(([name, value]) => (/shard/i.test(name) ? value : []));
  return named.filter((each) => typeof each === 'number');
}

/** The messages with a value of the key that a node's group has sent between two events, and those that it has got. */
export function transfersOf(
  { run, key, marks }: Trail,
  text: string,
  { node, since, until }: { node: number; since: number; until: number },
): { out: Carrier[]; back: Carrier[] } {
  const end = text.slice(-VALUE_END_CHARS);
  const shard = Number(marks[1]?.slice(1, -1));
  const isOfClerk = isOfClerkIn(run, key);
  const isOwn = (other: number) => groupName(run, other) === groupName(run, node);
  const all = (end.length < TEXT_CHARS_MIN ? [] : requestsOf(run)).flatMap((request): Carrier[] => {
    const { from, to, sent, replied, args, value = -1 } = request;
    const shards = isOwn(from) || isOwn(to) ? shardsIn(run.value(args)) : undefined;
    // Other keys may have the same text.
    if (shards === undefined || isOfClerk(request) || (shards.length > 0 && !shards.includes(shard))) return [];
    const has = (content: number) => run.record.texts[content]?.includes(end);
    return [
      ...(has(args) ? [{ request, isReply: false, from, left: sent }] : []),
      ...(has(value) && replied !== undefined ? [{ request, isReply: true, from: to, left: replied }] : []),
    ];
  });
  const between = all.filter(({ left }) => left >= since && left < until).sort((a, b) => a.left - b.left);
  return { out: between.filter(({ from }) => isOwn(from)), back: between.filter(({ from }) => !isOwn(from)) };
}
