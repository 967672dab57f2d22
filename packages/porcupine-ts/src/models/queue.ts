import { contentKey, isSameContent, mapKey, structuralKey } from '../search/structural-key.ts';
import { builtIn } from './built-in.ts';
import { missingValue, unknownOp } from './expect.ts';
import { accept, type Model, reject } from './model.ts';

type Item = string | number;

export type QueueInput = { readonly op: 'enqueue'; readonly item: Item } | { readonly op: 'dequeue' };

/** The item that a dequeue returned; null from an empty queue. The output of an enqueue is not looked at. */
export type QueueOutput = Item | null | undefined;

const model: Model<readonly Item[], QueueInput, QueueOutput> = {
  name: 'queue',
  init: () => [],
  step(state, input, output) {
    if (input.op === 'enqueue') return accept([...state, input.item]);
    const first = state[0] ?? null;
    if (output === undefined || isSameContent(output, first)) return accept(state.slice(1));
    return reject(first === null ? 'the queue is empty' : `the first item is ${contentKey(first)}`);
  },
  problemWith: (input) => unknownOp(input, ['enqueue', 'dequeue']),
  needsOutput: (input) => input.op === 'dequeue',
  isReadOnly: (input, output) => input.op === 'dequeue' && output === null,
  // JSON is several times quicker, and exact for the usual items. A copy of this model may have other states.
  stateKey: (state) =>
    Array.isArray(state) && state.every((item) => typeof item === 'string' || Number.isFinite(item))
      ? JSON.stringify(state)
      : structuralKey(state),
  // An item's enqueue and dequeue stay together: either one alone would change what the others see.
  supports({ input: cause, output: taken }, { input, output }) {
    if (input.op === 'enqueue') return cause.op === 'dequeue' && isSameContent(taken, input.item);
    return cause.op === 'enqueue' && isSameContent(output, cause.item);
  },
  describeOperation(input, output) {
    if (input.op === 'enqueue') return `enqueue(${contentKey(input.item)})`;
    return `dequeue() → ${output === undefined ? '?' : contentKey(output)}`;
  },
  describeState: contentKey,
  asQueue(input, output) {
    // A copy of this model with other rules, such as a bounded queue, needs the search.
    if (this.step !== queueModel.step || this.init !== queueModel.init) return undefined;
    if (input.op === 'enqueue') return { op: 'enqueue', item: mapKey(input.item) };
    return { op: 'dequeue', item: output === undefined || output === null ? output : mapKey(output) };
  },
};

/** A first-in, first-out queue, at first empty. A dequeue never waits: from an empty queue it returns null. */
export const queueModel: Model<readonly Item[], QueueInput, QueueOutput> = builtIn(model, { wrongShape });

function wrongShape(input: QueueInput): string | undefined {
  return input.op === 'enqueue' ? missingValue('item', input.item) : undefined;
}
