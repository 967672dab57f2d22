import { packedBytes } from '../../../base/packed-text.ts';
import { KIND } from '../release/layouts/go-types.ts';
import type { NotedValue } from '../wasm/process-notes.ts';

export type Values = readonly (NotedValue | undefined)[];

/** A message with more values, or more characters in its texts, is not read. */
const SIZE_MAX = 5_000_000;
const FIELD_DEPTH_MAX = 3;
const FIELDS_MAX = 200;
const WORD_CHARS_MAX = 24;

/**
 * The JSON of a value, in the form of our own labrpc (`src/languages/go/guest/labrpc/encode.go`). It is the same before and after gob.
 *
 * @throws RangeError for a value that is too large, or contains itself.
 */
export function jsonOf(whole: NotedValue | undefined): string {
  let size = 0;
  const write = (given: NotedValue | undefined): string => {
    const value = given?.target;
    const bytes = value?.bytes;
    size += 1 + (bytes?.length ?? 0);
    if (size > SIZE_MAX) throw new RangeError('a value is too large');
    if (value === undefined) return 'null';
    if (bytes !== undefined) return `"${packedBytes(bytes)}"`;
    const { kind, name } = value.type;
    if (kind === KIND.slice || kind === KIND.array) return `[${Array.from(value.items(), write).join()}]`;
    if (kind !== KIND.struct) return value.scalar ?? '"unread"';
    const sent = value.fields.filter(([field]) => /^[A-Z]/.test(field));
    const json = `{${sent.map(([field, part]) => `"${field[0]?.toLowerCase()}${field.slice(1)}":${write(part)}`).join()}}`;
    return given?.type.kind === KIND.interface ? `{${JSON.stringify(name)}:${json}}` : json;
  };
  return write(whole);
}

/** The name that the tester has given to an end of its network, in JSON. */
export function nameOfEnd(end: NotedValue | undefined): string {
  return jsonOf(end?.target?.fields.find(([, { type }]) => type.kind === KIND.interface)?.[1].target);
}

/** A server's numbers, flags and words by their paths. Its term and its role are among them. */
export type Scalars = ReadonlyMap<string, string>;

export function scalarsOf(server: NotedValue): Scalars {
  const scalars = new Map<string, string>();
  const own = server.type.name.replace(/\..*/, '.');
  let fields = 0;
  const visit = (value: NotedValue | undefined, path: string, depth: number) => {
    if (value === undefined || ++fields > FIELDS_MAX) return;
    const { kind, name } = value.type;
    const text = kind === KIND.string ? value.bytes?.slice(0, WORD_CHARS_MAX) : value.scalar;
    if (text !== undefined && name !== 'time.Duration') scalars.set(path, text);
    if (kind !== KIND.struct || depth === FIELD_DEPTH_MAX || !(name.startsWith(own) || name.startsWith('atomic.')))
      return;
    for (const [field, part] of value.fields) visit(part.target, `${path}.${field}`, depth + 1);
  };
  visit(server, '', 0);
  return scalars;
}

/** A message of the apply channel. `ignored`: it is marked as not valid, or has the unused index 0. */
export type Delivery =
  { index: number; command: string } | { index: number; term: number; snapshot: string } | 'ignored';

/** Reads a message of the apply channel by the types of its fields. Names decide between its numbers. */
export function deliveryIn(message: NotedValue | undefined): Delivery | undefined {
  const fields = message?.target?.fields ?? [];
  const isOfSnapshot = ([name]: (typeof fields)[number]) => /snap|included/i.test(name);
  const numberIn = (some: typeof fields, pattern: RegExp) => {
    const numbers = some.filter(([, value]) => value.isInteger);
    return Number((numbers.length === 1 ? numbers[0] : numbers.find(([name]) => pattern.test(name)))?.[1].scalar);
  };
  const [ofSnapshot, ofCommand] = [fields.filter(isOfSnapshot), fields.filter((field) => !isOfSnapshot(field))];
  const snapshot = ofSnapshot.find(([, { type }]) => type.kind === KIND.slice)?.[1].bytes ?? '';
  if (snapshot !== '' || ofSnapshot.some(([, { scalar }]) => scalar === 'true')) {
    const index = numberIn(ofSnapshot, /index|idx/i);
    return Number.isNaN(index) ? undefined : { index, term: numberIn(ofSnapshot, /term/i) || 0, snapshot };
  }
  const command = [KIND.interface, KIND.slice, KIND.string].flatMap((kind) =>
    ofCommand.filter(([, { type }]) => type.kind === kind),
  )[0]?.[1];
  // An invalid message with data may be a snapshot of the student's own design.
  if (ofCommand[0]?.[1].scalar === 'false')
    return fields.some(([, value]) => value.target?.bytes) ? undefined : 'ignored';
  const index = numberIn(ofCommand, /index|idx/i);
  if (command === undefined || Number.isNaN(index)) return undefined;
  return index === 0 ? 'ignored' : { index, command: jsonOf(command) };
}
