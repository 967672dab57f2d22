import { known } from '../../../base/assert.ts';
import { groupBy } from '../../../base/group-by.ts';
import { lastPosition } from '../../../base/last-position.ts';
import type { RecordedMessage, RecordedStep, TextId } from '../../../testkit/lab-test/observed-run/run-record.ts';

/** A call fails at once when its sender is taken down, and the request may arrive so much later. */
const LATE_MS = 50;
/** A flood of equal requests would take minutes to match. */
const PAIRS_MAX = 2e8;

/** One side of an RPC: the sender's call, or the receiver's handler. */
export interface Side {
  /** The receiver, the method and the arguments. */
  key: string;
  /** The numbers of the notes at which it has begun and ended. The end is infinite until then. */
  begin: number;
  end: number;
  first: RecordedStep;
  last?: RecordedStep;
  /** Absent for a call that has failed. */
  reply?: TextId;
  isOfService?: boolean;
}

export interface Call extends Side {
  message: RecordedMessage;
  /** The position of the message in the record. */
  place: number;
  /** The reason why the link was closed at the call's beginning, and at its end. */
  obstacles: ('cut off' | 'down' | undefined)[];
}

/**
 * Completes the messages. The tester's network lies between a call and its handler, so they are matched by their content.
 * Equal requests that are under way together may change places, which no server can tell.
 *
 * @returns false if a handler or an answered call is left over.
 * @throws RangeError if there are too many pairs to look at.
 */
export function matchCalls(calls: readonly Call[], handlers: readonly Side[]): boolean {
  const equal = groupBy(handlers, ({ key }) => key);
  let pairs = 0;
  const counted = (sides: readonly Side[] = []) => {
    pairs += sides.length;
    if (pairs > PAIRS_MAX) throw new RangeError('too many requests are equal');
    return sides;
  };
  const possible = new Map(calls.map((call) => [call, counted(handlersFor(call, equal.get(call.key) ?? []))]));
  const callOf = new Map<Side, Call>();
  // Bipartite matching by augmenting paths: a call that has a handler keeps one.
  const place = (call: Call, tried: Set<Side>): boolean => {
    const own = counted(possible.get(call));
    const handler =
      own.find((each) => !callOf.has(each)) ??
      own.find((each) => !tried.has(each) && place(known(callOf.get(each), 'call of a handler'), tried.add(each)));
    if (handler !== undefined) callOf.set(handler, call);
    return handler !== undefined;
  };
  // An answered call must have arrived, and one on a closed link hardly has.
  const rankOf = ({ reply, obstacles }: Call) => (reply !== undefined ? 0 : obstacles[0] === undefined ? 1 : 2);
  const inTurn = calls.toSorted((a, b) => rankOf(a) - rankOf(b) || a.begin - b.begin);
  for (const call of inTurn) if (callOf.size < handlers.length) place(call, new Set());
  const handlerOf = new Map([...callOf].map(([handler, call]) => [call, handler]));
  for (const call of calls) complete(call, handlerOf.get(call));
  return callOf.size === handlers.length && calls.every((call) => call.reply === undefined || handlerOf.has(call));
}

/** Gob leaves out zeros, so a reply that is decoded into a used variable may differ from the one that was sent. */
function handlersFor(call: Call, equal: readonly Side[]): Side[] {
  const untilMs = (call.last?.atMs ?? Number.POSITIVE_INFINITY) + LATE_MS;
  const during: Side[] = [];
  // A client that polls sends the same request thousands of times, so only the handlers from its call on are looked at.
  for (let place = lastPosition(equal, ({ begin }) => begin < call.begin) + 1; place < equal.length; place++) {
    const handler = equal[place]!;
    if (call.reply === undefined ? handler.first.atMs >= untilMs : handler.begin > call.end) break;
    if (call.reply === undefined || handler.end < call.end) during.push(handler);
  }
  const same = during.filter(({ reply }) => reply !== undefined && reply === call.reply);
  return same.length > 0 ? same : during;
}

function complete({ message, place, last, reply, obstacles }: Call, handler: Side | undefined): void {
  if (handler !== undefined) {
    handler.first.message = place;
    message.arrived = handler.first.event;
  }
  if (handler?.last !== undefined && handler.reply !== undefined) {
    (handler.last.replies ??= []).push(place);
    Object.assign(message, { replied: handler.last.event, value: handler.reply });
  }
  if (last !== undefined && (reply === undefined || handler !== undefined)) {
    last.message = place;
    message[reply === undefined ? 'failed' : 'returned'] = last.event;
  }
  const why = (handler === undefined ? obstacles[0] : undefined) ?? obstacles[1] ?? (last && 'chance');
  if (reply === undefined && why !== undefined) message.lost = { what: handler ? 'reply' : 'request', why };
}
