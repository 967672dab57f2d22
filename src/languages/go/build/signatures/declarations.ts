import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { goFiles } from '../source-files.ts';

/** The head of a function or a method. Types are without the names of packages and parameters, and without spaces. */
export interface Signature {
  /** The name of the receiver's type; empty for a function. */
  receiver: string;
  name: string;
  parameters: readonly string[];
  results: readonly string[];
  /** As it is written, on one line. */
  text: string;
}

export interface Declaration extends Signature {
  /** Absolute. */
  file: string;
  line: number;
}

/** The functions of a package, as far as they can be read without compiling it. */
export interface Declarations {
  functions: readonly Declaration[];
  /** The names of the types that are structs. */
  structs: ReadonlySet<string>;
  /** Texts of the form `Type.Method`, by which RPCs are called. */
  rpcNames: ReadonlySet<string>;
}

/** The source is hostile. Larger files and longer heads are not read. */
const [FILE_BYTES_MAX, HEAD_CHARS_MAX] = [1_000_000, 1_000];
const COMMENT_OR_LITERAL = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|`[^`]*`?|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/g;
const KEYWORD = /^(chan|func|map|struct|interface)$/;
const WHOLE = /^(u?int(8|16|32|64)?|Tgid)$/;

/** Reads the files of a package without its tests. */
export function readDeclarations(folder: string): Declarations {
  const rpcNames = new Set<string>();
  const blank = (text: string) => {
    if (/^"\w+\.\w+"$/.test(text)) rpcNames.add(text.slice(1, -1));
    return text.replaceAll(/./g, ' ');
  };
  const sources = (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() ? goFiles(folder) : [])
    .sort()
    .map((name) => join(folder, name))
    .filter((file) => !file.endsWith('_test.go') && lstatSync(file).isFile() && lstatSync(file).size <= FILE_BYTES_MAX)
    .map((file) => ({ file, lines: readFileSync(file, 'utf8').replaceAll(COMMENT_OR_LITERAL, blank).split('\n') }));
  const types = new Map<string, string>();
  for (const line of sources.flatMap(({ lines }) => lines)) {
    const [, name, type = ''] = /^type (\w+) (?:= )?(.{1,200})/.exec(line) ?? [];
    if (name !== undefined) types.set(name, type.trim());
  }
  const structs = new Set([...types].flatMap(([name, type]) => (type.startsWith('struct') ? name : [])));
  const functions = sources.flatMap(({ file, lines }) =>
    lines.flatMap((text, index) => {
      const head = () => lines.slice(index, index + 30).map((each) => each.slice(0, HEAD_CHARS_MAX));
      const signature = /^func\b/.test(text) ? readSignature(head().join(' '), types) : undefined;
      return signature === undefined ? [] : { ...signature, file, line: index + 1 };
    }),
  );
  return { functions, structs, rpcNames };
}

/**
 * @param source begins with `func`, and may go on with the body.
 * @param types name → definition of the package's types. Those of functions and numbers stand for their definitions.
 */
export function readSignature(source: string, types: ReadonlyMap<string, string> = new Map()): Signature | undefined {
  const [head = ''] = source.slice(0, HEAD_CHARS_MAX).split(/(?<!\b(?:interface|struct) ?)\{/, 1);
  const text = head
    .replaceAll(/\s+/g, ' ')
    .replaceAll('( ', '(')
    .replaceAll(/,? ?\)/g, ')')
    .trim();
  const [start, receiver = '', name = ''] = /^func ?(?:\((?:\w+ ?)??\*? ?(\w+)\) ?)?(\w+)(?=\()/.exec(text) ?? [];
  return start === undefined ? undefined : { receiver, name, text, ...readLists(text.slice(start.length), types) };
}

/** @param text `(parameters) results` */
function readLists(text: string, types: ReadonlyMap<string, string>): Pick<Signature, 'parameters' | 'results'> {
  const [list, rest] = splitList(text);
  const results = rest.startsWith('(') ? splitList(rest)[0] : [rest].filter((type) => type !== '');
  return { parameters: typesOf(list, types), results: typesOf(results, types) };
}

/** The items of the list in brackets with which a text begins, and what follows the list. */
function splitList(text: string): [items: string[], rest: string] {
  const items: string[] = [];
  for (let [at, start, depth] = [0, 1, 0]; at < text.length; at++) {
    const character = text.charAt(at);
    if ('([{'.includes(character)) depth++;
    if (')]}'.includes(character)) depth--;
    if (depth > 1 || (depth === 1 && character !== ',')) continue;
    items.push(text.slice(start, at).trim());
    start = at + 1;
    if (depth === 0) return [items.filter((item) => item !== ''), text.slice(start).trim()];
  }
  return [items, ''];
}

/** In `a, b int` both have the type of the second. */
function typesOf(items: readonly string[], types: ReadonlyMap<string, string>): string[] {
  const named = items.map((item) => {
    const [, name = 'chan', type] = /^(\w+)(?: |(?=[*[]))(.+)/.exec(item) ?? [];
    return KEYWORD.test(name) ? undefined : type;
  });
  return items.map((item, at) => plainType(named.slice(at).find((type) => type !== undefined) ?? item, types));
}

function plainType(written: string, types: ReadonlyMap<string, string>): string {
  const defined = types.get(written) ?? '';
  const isResolved = /^func\b/.test(defined) || WHOLE.test(defined);
  const type = isResolved ? defined : written;
  if (!/^func\b/.test(type)) return type.replaceAll(/\b\w+\.(?=\w)|\s/g, '').replaceAll('interface{}', 'any');
  // A definition may name its own type.
  const { parameters, results } = readLists(type.slice('func'.length).trim(), isResolved ? new Map() : types);
  return `func(${parameters})(${results})`;
}

export function isWholeNumber(type: string): boolean {
  return WHOLE.test(type);
}
