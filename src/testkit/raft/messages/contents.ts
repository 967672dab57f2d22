import { parseMessage } from './parse-message.ts';

/** The values of a message by their types. A field's path serves only to find the same field in other messages. */
export interface Contents {
  numbers: Map<string, number>;
  /** Booleans, texts and nulls. */
  others: Map<string, unknown>;
  lists: (readonly unknown[])[];
  /** The paths of the numbers, and the values of flags and tags. */
  shape: string;
  /** True if it has a text that is no tag, such as a snapshot. */
  hasData: boolean;
}

/** A program can nest its messages without end. */
const DEPTH_MAX = 3;
const FIELDS_MAX = 32;
const TAG = /^[a-z][a-z_-]{0,23}$/i;

const remembered = new WeakMap<object, Contents>();

/** Is it a flag or a word that may tell the kinds of a program's messages apart, as in `{ type: 'vote' }`? */
export function isTag(value: unknown): boolean {
  return typeof value === 'boolean' || (typeof value === 'string' && TAG.test(value));
}

export function requestContents(args: string): Contents | undefined {
  const fields = parseMessage(args);
  return fields && contentsOf(fields);
}

/** A reply may be a bare value, such as `true`. */
export function replyContents(value: string): Contents | undefined {
  return requestContents(value.startsWith('{') ? value : `{"":${value}}`);
}

export function contentsOf(value: object): Contents {
  let contents = remembered.get(value);
  if (contents === undefined) {
    contents = { numbers: new Map(), others: new Map(), lists: [], shape: '', hasData: false };
    collect(contents, value, '', 1);
    remembered.set(value, contents);
  }
  return contents;
}

function collect(contents: Contents, struct: object, prefix: string, depth: number): void {
  for (const [name, value] of Object.entries(struct).slice(0, FIELDS_MAX)) {
    const path = `${prefix} ${name}`;
    if (typeof value === 'number') {
      contents.numbers.set(path, value);
      contents.shape += path;
    } else if (Array.isArray(value)) contents.lists.push(value);
    else if (typeof value === 'object' && value !== null) {
      if (depth < DEPTH_MAX) collect(contents, value, path, depth + 1);
    } else {
      contents.others.set(path, value);
      if (isTag(value)) contents.shape += `${path}=${value}`;
      else contents.hasData ||= Boolean(value);
    }
  }
}
