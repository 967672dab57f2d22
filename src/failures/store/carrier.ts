import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { groupName, type Request, requestsOf } from '../record/requests.ts';
import { stringsIn } from '../trail/find-variables.ts';
import { type Holding, VALUE_END_CHARS } from '../trail/holdings.ts';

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
