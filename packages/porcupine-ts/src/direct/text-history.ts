import type { PartitionHistory } from '../history/partition.ts';
import { type TextView, traitsOf } from '../models/built-in.ts';
import type { Model } from '../models/model.ts';
import { WrittenTexts } from './written-texts.ts';

/**
 * A partition whose operations read, replace or extend one text.
 *
 * The initial value is a put before all time: operation number `count`, with a place of its own in every column.
 */
export interface TextHistory {
  readonly count: number;
  /** A `free` operation fits anywhere within its interval: a get with an unknown output, an append of nothing. */
  readonly kinds: readonly ('get' | 'put' | 'append' | 'free')[];
  /** The text that was written or returned. */
  readonly texts: readonly string[];
  readonly written: WrittenTexts;
  /** False when the texts stand for values of another kind. */
  readonly isText: boolean;
  readonly callAt: Float64Array;
  /** Infinity for a pending operation. */
  readonly returnAt: Float64Array;
}

/**
 * The partition as a text's history. Undefined when an operation has no text, or when something was appended and the texts
 * that were written do not all end with one character that occurs nowhere else in them, which cuts a value into its parts.
 */
export function textHistoryOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  { members, operations, ...times }: PartitionHistory<Input, Output>,
): TextHistory | undefined {
  const view: TextView<State, Input, Output> = model.asText === undefined ? (traitsOf(model).text ?? {}) : model;
  if (view.asText === undefined) return undefined;
  const count = members.length;
  const [callAt, returnAt] = [withInitial(times.callAt), withInitial(times.returnAt)];
  const kinds = new Array<TextHistory['kinds'][number]>(count + 1);
  const texts = new Array<string>(count + 1);
  for (let operation = 0; operation < count; operation++) {
    const { input, output } = operations[members[operation]!]!;
    const seen = view.asText(input, returnAt[operation] === Number.POSITIVE_INFINITY ? undefined : output);
    if (seen === undefined) return undefined;
    const { op, text } = seen;
    kinds[operation] = text === undefined || (op === 'append' && text === '') ? 'free' : op;
    texts[operation] = text ?? '';
  }
  const initial = model.init();
  kinds[count] = 'put';
  texts[count] = String(view.stateKey?.(initial));
  const terminator = texts[kinds.indexOf('append')]?.at(-1);
  const written = new WrittenTexts(terminator);
  // Many tests begin with a put of the initial value. Nobody can see the value before it, so the text is not ambiguous.
  const isRewritten = kinds[0] === 'put' && texts[0] === texts[count] && returnAt[0]! < callAt[1]!;
  if (!isRewritten) written.add('put', texts[count]!, count);
  for (let write = 0; write < count; write++) {
    const kind = kinds[write]!;
    const text = texts[write]!;
    if (kind !== 'put' && kind !== 'append') continue;
    if (terminator !== undefined && text !== '' && text.indexOf(terminator) !== text.length - 1) return undefined;
    written.add(kind, text, write);
  }
  return { count, kinds, texts, written, isText: initial === texts[count], callAt, returnAt };
}

function withInitial(times: Float64Array): Float64Array {
  const extended = new Float64Array(times.length + 1);
  extended.set(times);
  extended[times.length] = Number.NEGATIVE_INFINITY;
  return extended;
}
