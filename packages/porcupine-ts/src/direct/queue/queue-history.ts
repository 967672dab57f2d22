import type { PartitionHistory } from '../../history/partition.ts';
import type { Model } from '../../models/model.ts';

/** A partition of a queue in which no item is enqueued twice. All lists are in the order of the calls. */
export interface QueueHistory {
  readonly enqueues: readonly number[];
  /** The dequeues that returned an item. */
  readonly dequeues: readonly number[];
  /** For each of them, the enqueue of that item, if there is one. */
  readonly sources: readonly (number | undefined)[];
  /** The dequeues that found the queue empty. */
  readonly emptyDequeues: readonly number[];
  /** The dequeues whose output is unknown. */
  readonly unknownDequeues: readonly number[];
  readonly callAt: Float64Array;
  /** Infinity for a pending operation. */
  readonly returnAt: Float64Array;
}

/** The partition as a queue's history; undefined when the model is no queue, or an item is enqueued twice. */
export function queueHistoryOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  { members, operations, callAt, returnAt }: PartitionHistory<Input, Output>,
): QueueHistory | undefined {
  if (model.asQueue === undefined) return undefined;
  const enqueueOf = new Map<string | number, number>();
  const dequeues: number[] = [];
  const taken: (string | number)[] = [];
  const emptyDequeues: number[] = [];
  const unknownDequeues: number[] = [];
  for (let place = 0; place < members.length; place++) {
    const { input, output } = operations[members[place]!]!;
    const seen = model.asQueue(input, returnAt[place] === Number.POSITIVE_INFINITY ? undefined : output);
    if (seen === undefined) return undefined;
    if (seen.op === 'enqueue') {
      if (enqueueOf.has(seen.item)) return undefined;
      enqueueOf.set(seen.item, place);
    } else if (seen.item === undefined) unknownDequeues.push(place);
    else if (seen.item === null) emptyDequeues.push(place);
    else {
      dequeues.push(place);
      taken.push(seen.item);
    }
  }
  const sources = taken.map((item) => enqueueOf.get(item));
  return { enqueues: [...enqueueOf.values()], dequeues, sources, emptyDequeues, unknownDequeues, callAt, returnAt };
}
