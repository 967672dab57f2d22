/** Words the values of a native process as `GoValues` words those in WebAssembly. */

import {
  type Compound,
  quoted,
  READ_MAX,
  showValue,
  UNREAD,
  type Value,
} from '../../../harness/nodes/variables/value.ts';
import { KIND } from '../release/layouts/go-types.ts';
import { HIDDEN, KEY_CHARS, scalarAt, showChannel } from '../release/layouts/go-values.ts';
import { receiverOf } from '../wasm/variables/go-variables.ts';
import { readingLine } from '../wasm/variables/show-probe.ts';
import { type SentValue, UNSENT } from './sent-value.ts';

type Values = readonly (SentValue | undefined)[];

/** The structs to which a pointer is not followed, with the words for each. */
type Named = readonly (readonly [SentValue, string])[];

const NO_BYTES = Buffer.alloc(0);

/** The line of the console for the note of a reading. */
export function lineOfReading([probe, kind, ...values]: Values): string {
  const results = values.map((value) => (value && isHidden(value) ? UNREAD : shown(value)));
  return readingLine(Number(probe?.scalar), Number(kind?.scalar), results);
}

/** The structs that some pointers lead to, by the usual names of their receivers. */
export function variablesOf(pointers: Values): Compound {
  const named: Named = pointers.flatMap((pointer) => {
    const [struct] = pointer?.parts ?? [];
    return struct?.type.kind === KIND.struct ? [[struct, receiverOf(struct.type)] as const] : [];
  });
  return { kind: 'struct', keys: named.map(([, name]) => name), items: named.map(([struct]) => shown(struct, named)) };
}

function isHidden({ type }: SentValue): boolean {
  return (type.isHidden ??= type.kind === KIND.func || HIDDEN.test(type.name.replace(/^map\[[^\]]*\]/, '')));
}

/** The parts that a traced build's values share are worded only once. */
export function shown(value: SentValue | undefined, named: Named = []): Value {
  if (value === undefined) return 'nil';
  if (value.shown !== undefined) return value.shown;
  const { type, number, parts } = value;
  if (type === UNSENT) return UNREAD;
  const bytes = value.data === '' ? NO_BYTES : Buffer.from(value.data, 'latin1');
  switch (type.kind) {
    case KIND.string: {
      // Of a long text only the ends were sent.
      const offsetOf = (index: number) => (index > READ_MAX.stringChars / 2 ? index - number + bytes.length : index);
      return quoted(number, (from, to) => bytes.toString('utf8', offsetOf(from), offsetOf(to)));
    }
    case KIND.pointer:
    case KIND.interface:
      return shownContent(parts[0], named);
    case KIND.array:
    case KIND.slice:
      return type.isText ? `${number} bytes` : shownList(value, named);
    case KIND.map:
      return bytes.length > 0 ? 'nil' : shownMap(value, named);
    case KIND.chan:
      return number === 0 ? 'nil' : showChannel(bytes.readUInt32LE(0), bytes.readUInt32LE(4) !== 0);
    case KIND.func:
    case KIND.unsafePointer:
      return number === 0 ? 'nil' : type.name;
    default: {
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
      return scalarAt({ bytes, view }, type, 0) ?? shownStruct(value, named);
    }
  }
}

function shownContent(content: SentValue | undefined, named: Named): Value {
  if (content === undefined) return 'nil';
  const { type, at } = content;
  const [, name] = named.find(([other]) => at !== 0 && other.at === at && other.type === type) ?? [];
  if (name !== undefined) return `→ ${name}`;
  return isHidden(content) ? type.name : shown(content, [...named, [content, `the outer ${type.name}`]]);
}

function shownList({ number, parts }: SentValue, named: Named): Value {
  if (number > 0 && parts.length === 0) return `${number} elements`;
  return { kind: 'list', keys: [], items: parts.map((part) => shown(part, named)), unread: number - parts.length };
}

function shownMap({ number, parts }: SentValue, named: Named): Value {
  if (number > 0 && parts.length === 0) return `${number} keys`;
  const values = parts.map((part) => shown(part, named));
  const keys = values.filter((_, index) => index % 2 === 0).map((key) => showValue(key, KEY_CHARS));
  const items = values.filter((_, index) => index % 2 === 1);
  return { kind: 'map', keys, items, unread: number - items.length };
}

function shownStruct({ type, fields }: SentValue, named: Named): Value {
  if (fields.length < type.fieldNames.length || type.name === 'sync.Map') return UNREAD;
  const field = (wanted: string) => fields.find(([name]) => name === wanted)?.[1];
  if (type.name === 'bytes.Buffer') return shown(field('buf'), named);
  if (type.name === 'list.List') return `${field('len')?.scalar} elements`;
  const inner = type.name.startsWith('atomic.') ? field('v') : undefined;
  if (inner !== undefined) return type.name === 'atomic.Bool' ? String(inner.scalar !== '0') : shown(inner, named);
  const visible = fields.filter(([name, part]) => name !== '_' && !isHidden(part));
  return { kind: 'struct', keys: visible.map(([name]) => name), items: visible.map(([, part]) => shown(part, named)) };
}
