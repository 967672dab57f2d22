import { shownLine, shownText } from '../../base/shown-text.ts';
import type { Certainty } from '../../testkit/lab-test/certainty.ts';
import type { Excerpt, ExcerptLine } from '../../testkit/lab-test/excerpt.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { isPrint } from '../source/is-print.ts';
import { blockOf, exprsOf, type Func, parentsOf, type Stmt } from '../source/syntax.ts';
import type { Passage, Subject, ValuesAt } from './passage.ts';
import { valuesOfLine } from './values-of-line.ts';

/** The lines around a subject that an excerpt has. A screen shows as many of them as fit. */
const REACH = { above: 12, below: 6 } as const;
/** A longer statement, such as a message with a field on each line, would fill a window. It is shown like a block. */
const STATEMENT_LINES_MAX = 5;
const LINE_CHARS_MAX = 400;
const SENTENCE_CHARS_MAX = 400;
const LEVELS_MAX = 5;

const NO_CODE = /^\s*(\/\/|$)/;
/** A comment that begins its line and ends one. */
const BLOCK_COMMENT = /^[ \t]*\/\*(?:[^*]|\*(?!\/)){0,5000}\*\/[ \t]*\r?$/gm;

/** Quotes a passage. Undefined if its file is not the student's. */
export function excerptOf(
  { lead, subjects, context, isOtherSide }: Passage,
  certainty: Certainty,
  { files, trace, valuesAt }: { files: SourceFiles; trace: Trace | undefined; valuesAt: ValuesAt },
): Excerpt | undefined {
  const [{ file, line, execution: main }] = subjects;
  const source = files.at(files.pathOf(file))?.text;
  const texts = source?.replace(BLOCK_COMMENT, (comment) => comment.replaceAll(/./g, '')).split(/\r?\n/) ?? [];
  if (texts[line - 1] === undefined) return undefined;
  const func = trace?.program.funcAt({ file, line });
  // One line may have several functions.
  const name = (func?.firstLine === line && main?.stmt.func.name) || func?.name;
  const { firstLine, lastLine } = func ?? boundsAround(texts, line);
  const stmts = trace?.program.funcsIn(file).flatMap((each) => each.stmts) ?? [];
  const code = withoutPrints(source ?? '', stmts).split('\n');
  const isCode = (number: number) => [texts, code].every((each) => !NO_CODE.test(each[number - 1] ?? ''));
  const isSubject = (number: number) => subjects.some((each) => each.line === number);
  const all = Array.from({ length: lastLine - firstLine + 1 }, (_, offset) => firstLine + offset).filter(
    (number) => isSubject(number) || isCode(number),
  );
  const short = stmts.filter((stmt) => stmt.line < stmt.lastLine && stmt.lastLine - stmt.line < STATEMENT_LINES_MAX);
  const continues = (number: number) => short.some((stmt) => stmt.line < number && spans(stmt, number));
  const [from, to] = [all.findIndex(isSubject) - REACH.above, all.findLastIndex(isSubject) + REACH.below];
  const begin = all.findLastIndex((number, at) => at <= from && !continues(number));
  const end = all.findIndex((number, at) => at > to && !continues(number));
  const numbers = all.slice(Math.max(0, begin), end < 0 ? undefined : end);
  const ran = trace ? subjects.flatMap((subject) => executionsAround(trace, subject)) : [];
  const shown = dedented(numbers.map((number) => texts[number - 1] ?? ''));
  const lines = numbers.map((number, at): ExcerptLine => {
    const subject = subjects.find((each) => each.line === number);
    const { execution, isExact = false } =
      ran.find((each) => each.execution === subject?.execution) ??
      ran.find((each) => spans(each.execution.stmt, number)) ??
      {};
    const note =
      subject?.note ?? (execution?.stmt.line === number && trace ? outcomeOf(trace, execution, isExact) : undefined);
    const quoted = { text: texts[number - 1] ?? '', note, isSubject: subject !== undefined };
    const values = execution && trace ? valuesOfLine(quoted, { execution, isExact }, { trace, valuesAt }) : [];
    return {
      line: number,
      text: shownText(shown[at] ?? '', LINE_CHARS_MAX),
      ...(subject && { isSubject: true }),
      ...(continues(number) && { continues: true }),
      ...(execution && { hasRun: true }),
      ...(note && { note: shownLine(note) }),
      ...(values.length > 0 && { values }),
    };
  });
  return {
    ...(lead && { lead: shownLine(lead, SENTENCE_CHARS_MAX) }),
    file: files.shownPathOf(file),
    line,
    ...(main && { event: main.step.event }),
    ...(name && { function: shownLine(name, 60) }),
    lines,
    ...(context && { context: shownLine(context, SENTENCE_CHARS_MAX) }),
    ...(isOtherSide && { isOtherSide }),
    certainty,
  };
}

/** Blanks the prints. One that is all of its block stays, or the next statement would seem to take its place. */
function withoutPrints(source: string, stmts: readonly Stmt[]): string {
  return stmts
    .filter((stmt) => isPrint(stmt) && !blockOf(stmt).every(isPrint))
    .reduce(
      (text, { at, end }) => text.slice(0, at) + text.slice(at, end).replaceAll(/./g, ' ') + text.slice(end),
      source,
    );
}

/** A subject's execution, and the others of its call. They are exact unless the subject may be any of several rounds. */
function executionsAround(trace: Trace, subject: Subject): { execution: Execution; isExact: boolean }[] {
  const { execution: own } = subject;
  if (own === undefined) return [];
  const isExact = subject.isExact || trace.ranOnce(own);
  const gapsAt = ({ step, position }: Execution) => trace.code.ranIn(step)[Math.floor(position)]?.gaps;
  return [own, ...sameCallAs(trace, own)].map((execution) => ({
    execution,
    isExact: isExact && gapsAt(execution) === gapsAt(own),
  }));
}

/** Without a syntax tree, a function reaches from the last line above that is not indented to the next one below. */
export function boundsAround(texts: readonly string[], line: number): Pick<Func, 'firstLine' | 'lastLine'> {
  const isOuter = (text: string) => /^[^\s/]/.test(text);
  const below = texts.findIndex((text, at) => at >= line - 1 && /^[})]/.test(text));
  const above = texts.findLastIndex((text, at) => at < line && isOuter(text) && (at < line - 1 || at !== below));
  return { firstLine: above + 1 || 1, lastLine: below < 0 ? line : below + 1 };
}

/** The lines of a function literal belong to its own statements. */
function spans(stmt: Stmt, line: number): boolean {
  if (line === stmt.line) return true;
  return stmt.line < line && line <= stmt.lastLine && exprsOf(stmt).every(({ kind }) => kind !== 'function');
}

/** The executions on the way to one and after it, within its call and its round of a loop. */
export function sameCallAs(trace: Trace, execution: Execution): Execution[] {
  const around = [execution.stmt, ...parentsOf(execution.stmt)];
  // One round says little about another loop, and reading its values would slow the replay down.
  const isInOtherLoop = (stmt: Stmt) =>
    [stmt, ...parentsOf(stmt)].some((each) => each.kind === 'loop' && !around.includes(each));
  const own = trace
    .executionsIn(execution.step)
    .filter((each) => each.stmt.func === execution.stmt.func && trace.turnAt(each) === trace.turnAt(execution))
    .filter(({ stmt }) => !isInOtherLoop(stmt));
  const whileMoving = (list: readonly Execution[], direction: 1 | -1) => {
    const end = list.findIndex((each, at) => direction * (each.stmt.at - (list[at - 1] ?? execution).stmt.at) <= 0);
    return end < 0 ? list : list.slice(0, end);
  };
  const before = own.filter(({ position }) => position < execution.position).reverse();
  const after = own.filter(({ position }) => position > execution.position);
  const inStep = whileMoving(before, -1);
  const { stmt: first } = inStep.at(-1) ?? execution;
  // The way to a statement may have begun before an RPC. Only a goroutine's number tells which call that was.
  // If the compiler has left no trace of a later statement, its last execution belongs to another call.
  const onTheWay = around.flatMap((stmt) => blockOf(stmt).filter(({ at }) => at <= stmt.at && at < first.at));
  const earlier = (trace.goroutineAt(execution) === undefined ? [] : onTheWay)
    .filter((stmt) => !isInOtherLoop(stmt) && stmt.kind !== 'case')
    .flatMap((stmt) => trace.lastBefore(execution, [stmt], { isOwn: true }) ?? [])
    .filter((each) => trace.goroutineAt(each) === trace.goroutineAt(execution));
  return [...inStep, ...whileMoving(after, 1), ...earlier];
}

function outcomeOf(trace: Trace, execution: Execution, isExact: boolean): string | undefined {
  const { outcome, stmt } = execution;
  if (outcome === undefined || stmt.kind === 'loop') return undefined;
  const varies = !isExact && trace.repeatsOf(execution).some((each) => each.outcome === !outcome);
  return `${varies ? 'sometimes ' : ''}${outcome ? 'yes' : 'no'}`;
}

/** A screen is narrow, so a level of indentation has two spaces, or only one in deeply nested code. */
function dedented(texts: readonly string[]): string[] {
  const depthOf = (text: string) => (/^\s*/.exec(text)?.[0] ?? '').replaceAll('\t', '    ').length;
  const depths = [...new Set(texts.map(depthOf))].sort((a, b) => a - b);
  const step = depths.length > LEVELS_MAX ? 1 : 2;
  return texts.map((text) => ' '.repeat(step * depths.indexOf(depthOf(text))) + text.trim().replaceAll('\t', ' '));
}
