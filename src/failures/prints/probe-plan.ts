import type { Node } from '@vscode/tree-sitter-wasm';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { groupBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { languageOf } from '../../languages/readers.ts';
import type { ProbedFile } from '../../runner/submission/probed-file.ts';
import { parse, withTree } from '../source/parse.ts';
import { Program } from '../source/program.ts';
import type { Wrapping } from '../source/source-language.ts';
import { type Expr, inputsOf, partsOf, type Stmt } from '../source/syntax.ts';
import { childrenOf } from '../source/tree-reader.ts';
import { leavesOf } from './deciding-operands.ts';
import { type VariableRead, variablesRead } from './variables-read.ts';

/** A print that a replay has, and the student's file has not. */
export interface AddedPrint {
  file: string;
  line: number;
  /** Empty: the variables that the line reads, and the operands that decide its condition. */
  expressions: readonly string[];
  /** The offset of the statement before or after which it comes, if labs has chosen the place. */
  statement?: { at: number; isAfter: boolean };
}

const EXAMPLE = `write it as in --print 'raft.ts:272 prev, this.log.length'`;
const CHARS_MAX = 1_000;

/** Reads `FILE:LINE EXPRESSION, …`. @throws LabsError if the text has another form. */
export function parsePrint(text: string): AddedPrint {
  const [, file, line, list = ''] = /^(.+?):(\d{1,9})(?::\d+)?:?(?:\s+(.*))?$/.exec(text.trim()) ?? [];
  if (file === undefined)
    throw badPrint(`--print expects FILE:LINE and expressions on one line, but got '${shownLine(text)}'`, EXAMPLE);
  if (list.length > CHARS_MAX)
    throw badPrint(`a print has ${list.length} characters, but at most ${CHARS_MAX} are allowed`, 'make two prints');
  const { name, probes } = languageOf(file);
  const source = probes.asArguments(list);
  const expressions = withTree(file, source, (root) => {
    const call = root.descendantForIndex(source.indexOf('('), source.indexOf('(') + 1)?.parent;
    if (root.hasError || call?.text !== `(${list})`) return undefined;
    return childrenOf(call).map((each) => each.text);
  });
  if (expressions === undefined)
    throw badPrint(
      `cannot print '${shownLine(list)}': expected expressions in ${name}, with commas between them`,
      'check its brackets and quotes; a statement cannot be printed',
    );
  return { file, line: Number(line), expressions };
}

export function badPrint(message: string, hint: string): LabsError {
  return new LabsError('bad-print', message, { hint });
}

/** An expression whose values a replay logs. Its number is its position in the plan. */
export type Probe = { print: AddedPrint } & (
  | { kind: 'begin'; condition: Expr | undefined }
  | { kind: 'operand'; operand: Expr }
  | ({ kind: 'value'; operand?: Expr | undefined } & VariableRead)
);

interface Wrapped {
  at: number;
  end: number;
  wrapping: Wrapping;
}

/** The probes of some prints, and the insertions that put them into the student's files. */
export class ProbePlan {
  readonly probes: Probe[] = [];
  readonly files: ProbedFile[] = [];
  /** The user's prints at whose lines nothing runs, each with the nearest line that has a statement. */
  readonly #unplaced = new Map<AddedPrint, number | undefined>();

  /** @param sources name of a file → its text. */
  constructor(prints: readonly AddedPrint[], sources: ReadonlyMap<string, string>) {
    for (const [file, own] of groupBy(prints, (print) => print.file)) {
      const source = known(sources.get(file), `text of ${file}`);
      const program = new Program(new Map([[file, source]]));
      const wrapped = withTree(file, source, (root) => own.flatMap((print) => this.#place(print, program, root)));
      const end = { at: source.length, end: source.length, wrapping: [languageOf(file).probes.helpers, ''] } as const;
      if (wrapped.length > 0) this.files.push({ source, insertions: insertionsOf([...wrapped, end]) });
    }
  }

  /** @throws LabsError if a print has no place. */
  requirePlaced(): void {
    for (const [{ file, line }, nearest] of this.#unplaced)
      throw badPrint(
        `cannot print at ${shownLine(file)}:${line}: no statement of a function is on that line`,
        nearest === undefined ? 'name a file with a function of yours' : `the nearest one is on line ${nearest}`,
      );
  }

  #place(print: AddedPrint, program: Program, root: Node): Wrapped[] {
    const names = namesIn(print);
    for (const stmt of candidatesFor(print, program)) {
      const isDeclared = stmt.assignments.some(({ target, declares }) => declares && names.includes(target.text));
      const anchor = anchorOf(root, stmt, print.statement?.isAfter ?? (isDeclared && stmt.line <= print.line));
      if (anchor !== undefined) return this.#probesAt(print, { program, stmt, anchor });
    }
    if (print.statement !== undefined) return [];
    const lines = program.stmts.flatMap(({ func, line }) => (func.isTopLevel || line === print.line ? [] : line));
    this.#unplaced.set(print, lines.sort((a, b) => Math.abs(a - print.line) - Math.abs(b - print.line))[0]);
    return [];
  }

  #probesAt(print: AddedPrint, { program, stmt, anchor }: { program: Program; stmt: Stmt; anchor: Anchor }): Wrapped[] {
    const language = languageOf(print.file).probes;
    const add = (probe: Probe) => this.probes.push(probe) - 1;
    const codeOf = (reads: readonly VariableRead[], operand?: Expr) =>
      [...new Map(reads.map((read) => [`${read.text} ${read.bounds} ${read.nullTest}`, read])).values()].map((read) =>
        language.probe(add({ print, kind: 'value', operand, ...read }), read.nullTest ?? read.text),
      );
    const isHeader = print.line < stmt.line;
    const named = print.expressions.length === 0 && isHeader ? parametersOf(stmt) : print.expressions;
    const inputs = named.length > 0 || isHeader ? [] : evaluatedBy(stmt);
    const condition =
      stmt.kind === 'case' ? undefined : inputs.find((each) => each === stmt.condition || leavesOf(each).length > 1);
    const begin = language.operand(add({ print, kind: 'begin', condition })).join('true');
    const reads = inputs.flatMap((each) => (each === condition ? [] : variablesRead(program, stmt, each)));
    const first = [begin, ...codeOf([...named.map((text) => ({ text, rank: 0 })), ...reads])];
    // An earlier operand may guard a variable, or change it.
    const operands = (condition ? leavesOf(condition) : []).flatMap((operand) => {
      const values = codeOf(variablesRead(program, stmt, operand), operand);
      const outer = language.operand(add({ print, kind: 'operand', operand }));
      const wrappings = values.length > 0 ? [outer, language.before(values.join(' && '))] : [outer];
      return wrappings.map((wrapping) => ({ at: operand.at, end: operand.end, wrapping }));
    });
    return [{ ...anchor, wrapping: anchor.wrap(first.join(' && ')) }, ...operands];
  }
}

/** The statements that a line may mean: one that begins there, the first of a function that does, or one around it. */
function candidatesFor({ line, statement }: AddedPrint, program: Program): Stmt[] {
  const funcs = program.funcs.filter((func) => func.firstLine <= line && line <= func.lastLine);
  const stmts = funcs
    .flatMap((func) => func.stmts)
    .filter(takesPrint)
    .sort((a, b) => Number(!!a.func.isTopLevel) - Number(!!b.func.isTopLevel));
  if (statement !== undefined) return stmts.filter(({ at }) => at === statement.at);
  return [
    ...stmts.filter((stmt) => stmt.line === line),
    ...funcs.flatMap(({ firstLine, body, isTopLevel }) => (firstLine === line && !isTopLevel ? body : [])),
    ...stmts.filter((stmt) => stmt.func === funcs.at(-1) && stmt.line < line && line <= stmt.lastLine),
  ];
}

/** At the top level of a file, declarations take no print. */
function takesPrint({ func, parent, kind, values, assignments }: Stmt): boolean {
  if (!func.isTopLevel) return true;
  const isDeclaration = kind === 'plain' && values.length === 0 && assignments.every(({ declares }) => declares);
  return languageOf(func.file).probes.hasTopLevelCode && (parent !== undefined || !isDeclaration);
}

function namesIn({ file, expressions }: AddedPrint): string[] {
  const [top] = parse(file, languageOf(file).probes.asArguments(expressions.join())).funcs;
  const [call] = top?.stmts.flatMap(inputsOf) ?? [];
  return call?.kind === 'call'
    ? call.args.flatMap(partsOf).flatMap(({ kind, text }) => (kind === 'name' ? text : []))
    : [];
}

function parametersOf({ func }: Stmt): string[] {
  return func.params.filter((name) => name !== '_' && /^[\p{L}\d_$]+$/u.test(name));
}

/** The expressions that a statement evaluates next, at the place of its probes. */
function evaluatedBy(stmt: Stmt): Expr[] {
  if (stmt.condition !== undefined) return [stmt.condition];
  // The header of a `switch` or a `case` may declare its own variables.
  if (/^(switch|case)$/.test(stmt.kind) && stmt.assignments.length > 0) return [];
  if (stmt.kind === 'loop') return inputsOf(stmt).slice(0, 1);
  const addresses = stmt.assignments.map(
    ({ target }): Expr => ({ ...target, kind: 'operation', operator: '&', operands: [target] }),
  );
  return [...inputsOf(stmt), ...addresses];
}

/** Of the pieces that begin or end at one offset, the larger and the earlier ones are outside. */
function insertionsOf(all: readonly Wrapped[]): ProbedFile['insertions'] {
  const outerFirst = all.toSorted((a, b) => b.end - b.at - (a.end - a.at));
  const ends = outerFirst.toReversed().map(({ end, wrapping }) => ({ at: end, text: wrapping[1] }));
  const starts = outerFirst.map(({ at, wrapping }) => ({ at, text: wrapping[0] }));
  return [...groupBy([...ends, ...starts], ({ at }) => at)]
    .map(([at, own]) => ({ at, text: own.map(({ text }) => text).join('') }))
    .filter(({ text }) => text !== '')
    .sort((a, b) => a.at - b.at);
}

/** A piece of a file, and the way in which probes join it. */
export interface Anchor {
  at: number;
  end: number;
  wrap(probes: string): Wrapping;
}

const STATEMENT = /_statement$|^(short_var|var|lexical|variable)_declaration$|_case$|^switch_default$/;
const HOLDS_STATEMENTS = /^(program|block|statement_list|statement_block|switch_case|switch_default)$/;

/**
 * The place for the probes of a statement: before it, at each test of its condition, or at the start of a `case`.
 *
 * @param isAfter true for the place at which the statement has assigned its variables. For a loop that is its body.
 * @returns undefined for a declaration, which does not run.
 */
function anchorOf(root: Node, stmt: Stmt, isAfter: boolean): Anchor | undefined {
  const { before, statement, hasBareBodies } = languageOf(stmt.func.file).probes;
  const { kind, condition, values } = stmt;
  if (condition !== undefined && kind !== 'case') return { at: condition.at, end: condition.end, wrap: before };
  let node = nodeOf(root, stmt);
  if (node === undefined) return undefined;
  const behind = (at: number): Anchor => ({ at, end: at, wrap: (probes) => [`; ${statement(probes)}`, ''] });
  if (!STATEMENT.test(node.type)) return isAfter ? undefined : { at: stmt.at, end: node.endIndex, wrap: before };
  if (kind === 'case') return behind(node.children.find((child) => child?.type === ':')?.endIndex ?? stmt.end);
  const isEndless = values.length + stmt.assignments.length === 0;
  const body = kind === 'loop' && (isAfter || isEndless) ? node.childForFieldName('body') : null;
  if (body !== null) return HOLDS_STATEMENTS.test(body.type) ? behind(body.startIndex + 1) : beside(body, false);
  if (isAfter && kind !== 'plain') return undefined;
  // The label of a `break` has to stay at its loop.
  while (node.parent?.type === 'labeled_statement' && /^(loop|switch|select)$/.test(kind)) node = node.parent;
  return beside(node, isAfter);

  function beside({ startIndex: at, endIndex: end, parent }: Node, isBehind: boolean): Anchor {
    const isInBlock = !hasBareBodies || HOLDS_STATEMENTS.test(parent?.type ?? '');
    const [open, close] = isInBlock ? ['', ''] : ['{', '}'];
    return {
      at,
      end,
      wrap: (probes) => (isBehind ? [open, `; ${statement(probes)}${close}`] : [open + statement(probes), close]),
    };
  }
}

/** The node of a statement, or the expression that is the body of an arrow function. */
function nodeOf(root: Node, { at, end }: Stmt): Node | undefined {
  for (let node = root.descendantForIndex(at, end); node !== null; node = node.parent) {
    if (node.type === 'var_declaration') return node;
    if (node.startIndex !== at && node.type !== 'var_spec_list') return undefined;
    const isBody = node.parent?.type === 'arrow_function' && node.parent.childForFieldName('body')?.id === node.id;
    if (isBody || STATEMENT.test(node.type)) return node;
  }
  return undefined;
}
