import { showPath, showValue } from '../../../harness/nodes/variables/value.ts';
import type { CodeOfRun } from '../../own-code/code-of-run.ts';
import type { Statement } from '../../own-code/own-code.ts';
import { asValue, fieldsOf, partsOf, type Variable, type Writer } from '../../own-code/variable.ts';

/** A variable with its value and its last writer. */
export interface Reading {
  /** `rf.commitIndex`, or `c.tasks[*].state` for a field of all elements. */
  name: string;
  value: string;
  writer: Writer;
  /** The element that the writer has written, if others were written later: `[2]`. */
  element?: string;
  /** The declaration of a constant: `raft.go:8`. */
  declared?: string;
}

/** A variable, or one field of all elements of a collection. */
interface Selection {
  path: readonly string[];
  items: readonly Variable[];
  /** Segments such as `["k"]`. A collection that has such an element stands for that element. */
  marks?: readonly string[];
}

const EACH = '[*]';
const VALUE_CHARS = 38;
/** Locals and helpers are followed to this depth. */
const DEPTH_MAX = 3;
/** A longer function is no helper of a condition. */
const HELPER_LINES_MAX = 25;
/** The constants of a longer one say little about its result. */
const FORMULA_LINES_MAX = 5;
const LINE_CHARS_MAX = 300;
/** The fields of a request or a reply are not those of the server that have the same names. */
const MESSAGE = /^(args?|reply|req|request|resp|response|res)$/i;
/** These are the same in a server that works. */
const PLUMBING = /\.(me \d+|(dead|peers|mu) .*)$/;

/**
 * The node's variables that a statement reads, also through locals and helpers. The source tells which they are, because a run
 * records only writes.
 */
export function valuesRead(
  code: CodeOfRun,
  statement: Statement,
  root: Variable,
  marks: readonly string[] = [],
): Reading[] {
  const chains = chainsIn(textsBehind(code, statement, HELPER_LINES_MAX));
  const selections = chains.flatMap((chain) => select({ path: [], items: [root], marks }, chain.split('.')) ?? []);
  const readings = new Map(selections.filter(isTelling).map((each) => [showPath(each.path), readingOf(each)]));
  const isWhole = (name: string) => [...readings.keys()].some((other) => other.startsWith(`${name}${EACH}`));
  const constants = chainsIn(textsBehind(code, statement, FORMULA_LINES_MAX)).flatMap((name) => {
    const { value, file = '', line } = (/^[a-z]\w{2,}$/i.test(name) && code.constantNear(statement, name)) || {};
    const declared = `${file.replace(/.*[/\\]/, '')}:${line}`;
    return value === undefined ? [] : { name, value, writer: { event: 0, site: -1 }, declared };
  });
  return [...[...readings.values()].filter(({ name }) => !isWhole(name)), ...constants];
}

/** Names such as `rf.log.entries`, each once. */
function chainsIn(texts: readonly string[]): string[] {
  const bare = (text: string) => text.replaceAll(/\[[^[\]]*\]/g, '').replaceAll('?.', '.');
  return [...new Set(texts.flatMap((text) => `${bare(text)} ${text}`.match(/#?\w+(?:\.#?\w+)*/g) ?? []))];
}

/** The lists that have an element for each server of a group, such as `nextIndex`. */
export function valuesByPeer(root: Variable, size: number, position: number | undefined): Reading[] {
  return fieldsOf(root).flatMap(([path, variable]) => {
    const parts = partsOf(variable).map(([, part]) => part);
    if (
      variable.text !== 'list' ||
      parts.length !== size ||
      !parts.every(({ text }) => /^(-?\d|true|false)/.test(text))
    )
      return [];
    return readingOf({ path, items: [variable] }, parts[position ?? -1] ?? variable);
  });
}

/** The text of a statement, and those of the assignments and helpers that it depends on, the nearest first. */
function textsBehind(code: CodeOfRun, { file, line, function: inside }: Statement, linesMax: number): string[] {
  const linesOf = (name: string, first: number, last: number) => joinedLines(code.linesOf(name).slice(first - 1, last));
  const above = linesOf(file, code.code.functions[inside]?.firstLine ?? line, line - 1).reverse();
  const [own = ''] = linesOf(file, line, line + 4);
  // A statement on the line of its condition is no part of that.
  let level = [own.replace(/^((?:else )?(?:if|while) \(.*?\)) (?=[a-z{]).*/i, '$1')];
  const texts = new Set(level);
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    const joined = level.join('\n');
    const [locals, calls] = [new Set(joined.match(/(?<![.\w])[a-z]\w*/gi)), new Set(joined.match(/\w+(?=\()/g))];
    const assignments = above.flatMap((text, place) => {
      const [, left = '', operator] =
        /^(?:for |if |const |let |var )?\(?\*?([\w, ]+?) ?(:=|=(?!=)|\+\+|\+=| of )/.exec(text) ?? [];
      if (!left.split(/[, ]+/).some((name) => locals.has(name))) return [];
      // A counter depends on the condition that it counts.
      return operator?.startsWith('+') ? [text, above[place + 1] ?? ''] : [text];
    });
    const helpers = code.code.functions
      .filter(({ name, firstLine, lastLine }) => calls.has(name) && lastLine - firstLine <= linesMax)
      .flatMap((helper) => linesOf(helper.file, helper.firstLine, helper.lastLine));
    level = [...assignments, ...helpers].filter((text) => !texts.has(text));
    for (const text of level) texts.add(text);
  }
  return [...texts];
}

/** Lines without comments and strings. A line that goes on in the next one is joined with it. */
function joinedLines(lines: readonly string[]): string[] {
  const bare = lines.map((text) =>
    text
      .slice(0, LINE_CHARS_MAX)
      .replaceAll(/\/\/.*|"[^"]*"|'[^']*'/g, '')
      .trim(),
  );
  return bare
    .join('\n')
    .replaceAll(/(?<=&&|\|\||[(,=])\n/g, ' ')
    .split('\n');
}

/** Resolves `rf.log.entries` or `task.state`. A base that is no root stands for whatever has the first field. */
function select(all: Selection, [base = '', ...fields]: readonly string[]): Selection | undefined {
  let selection = fieldOf(all, base);
  const [first] = fields;
  if (selection === undefined && first !== undefined && !MESSAGE.test(base)) {
    selection = nearest([all], first, 0);
    fields.shift();
  }
  for (const name of fields) selection = (selection && fieldOf(selection, name)) ?? selection;
  return selection;
}

function nearest(level: readonly Selection[], name: string, depth: number): Selection | undefined {
  if (level.length === 0 || depth > DEPTH_MAX + 1) return undefined;
  const found = level.flatMap((selection) => fieldOf(selection, name) ?? []);
  const below = (selection: Selection) =>
    [...(structsOf(selection).items[0]?.parts?.keys() ?? [])].flatMap(
      (segment) => fieldOf(selection, segment.slice(1)) ?? [],
    );
  // Of the tasks of two phases, those that changed last are the ones in question.
  const lastChange = ({ items }: Selection) => items.reduce((last, { writer }) => Math.max(last, writer.event), 0);
  return found.sort((a, b) => lastChange(b) - lastChange(a))[0] ?? nearest(level.flatMap(below), name, depth + 1);
}

function fieldOf(selection: Selection, name: string): Selection | undefined {
  const { path, items } = structsOf(selection);
  const fields = items.flatMap(({ parts }) => parts?.get(`.${name}`) ?? []);
  const { marks = [] } = selection;
  const [mark, element] =
    (fields.length === 1 &&
      marks.map((each) => [each, fields[0]?.parts?.get(each)] as const).find(([, part]) => part)) ||
    [];
  if (mark && element) return { path: [...path, `.${name}`, mark], items: [element], marks };
  return fields.length === 0 ? undefined : { path: [...path, `.${name}`], items: fields, marks };
}

/** A selection of structs: itself, or the elements of its collection. */
function structsOf({ path, items }: Selection): Selection {
  const [only] = items;
  const isCollection = items.length === 1 && only?.parts !== undefined && only.text !== 'struct';
  const structs = (isCollection ? partsOf(only).map(([, part]) => part) : items).filter(
    ({ text }) => text === 'struct',
  );
  return { path: isCollection ? [...path, EACH] : path, items: structs };
}

function isTelling({ path, items }: Selection): boolean {
  const isElement = path.at(-1)?.startsWith('[');
  return (
    isElement ||
    (!PLUMBING.test(`${path.join('')} ${items[0]?.text}`) &&
      items.every(({ text }) => !/^(struct|chan|→.*)$/.test(text)))
  );
}

/** The writer of a collection is that of its odd element: the one task that is not finished. */
function readingOf({ path, items }: Selection, chosen?: Variable): Reading {
  const whole = path.includes(EACH) ? undefined : items[0];
  const elements = whole === undefined ? items : [...(whole.parts?.values() ?? [])];
  const counts = new Map<string, number>();
  for (const { text } of elements) counts.set(text, (counts.get(text) ?? 0) + 1);
  const [odd] = [...elements].sort(
    (a, b) => (counts.get(a.text) ?? 0) - (counts.get(b.text) ?? 0) || b.writer.event - a.writer.event,
  );
  const { writer } = chosen ?? odd ?? items[0]!;
  const segments = whole === undefined ? items.map((_, place) => `[${place}]`) : [...(whole.parts?.keys() ?? [])];
  const isOlder = elements.some((each) => each.writer.event > writer.event);
  const element = isOlder ? segments[elements.findIndex((each) => each.writer === writer)] : undefined;
  const value = whole === undefined ? { kind: 'list' as const, keys: [], items: items.map(asValue) } : asValue(whole);
  return {
    name: showPath(path),
    value: showValue(value, elements.every(({ parts }) => parts === undefined) ? 3 * VALUE_CHARS : VALUE_CHARS),
    writer,
    ...(element !== undefined && { element }),
  };
}
