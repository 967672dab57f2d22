import { cutMiddle } from '../../base/cut-middle.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { languageOf } from '../../languages/readers.ts';
import type { ExpressionValue } from '../../testkit/lab-test/excerpt.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { accessOf, exprsOf, isOperation, operandsOf, type Stmt } from '../source/syntax.ts';
import type { ValuesAt } from './passage.ts';

const VALUE_CHARS_MAX = 80;
const SHORT_CHARS = 44;
const VALUES_MAX = 5;
const CHANGING = ['++', '--', '+=', '-=', '*=', '/=', '%=', '||=', '&&=', '??='];

/** The values that are worth showing beside a line. */
export function valuesOfLine(
  { text, note, isSubject }: { text: string; note?: string | undefined; isSubject: boolean },
  { execution, isExact }: { execution: Execution; isExact: boolean },
  { trace, valuesAt }: { trace: Trace; valuesAt: ValuesAt },
): ExpressionValue[] {
  const { stmt } = execution;
  const { lengthOf } = languageOf(stmt.func.file).probes;
  const changed = changedOnLineOf(stmt);
  // Values are read before the line runs, but stand behind it, where they would pass for its result.
  const isOld = (expression: string) =>
    changed.some((name) => [name, lengthOf(name)].includes(expression) || expression.startsWith(`${name}[`));
  const read = valuesAt(execution, isExact).map(
    (each): ExpressionValue => (isOld(each.expression) ? { ...each, isOld: true } : each),
  );
  // Of a statement with several lines, each one gets the values that it names, and the lengths of the lists that it indexes.
  const isNamed = ({ expression }: ExpressionValue) =>
    new RegExp(`(?<![\\w.$#])${RegExp.escape(expression)}(?![\\w$])`).test(text) ||
    exprsOf(stmt).some((each) => lengthOf(each.text) === expression && text.includes(`${each.text}[`));
  const named = [...assignedBy(trace, execution), ...read].filter(
    (each) => stmt.lastLine === stmt.line || isNamed(each),
  );
  // A condition that is one variable has its value as its outcome.
  const isOutcome = ({ expression, value }: ExpressionValue) =>
    note !== undefined && expression === stmt.condition?.text && /^(true|false)$/.test(value);
  return telling(
    named.filter((each) => !isOutcome(each)),
    isSubject,
  );
}

/** The variables that a statement changes, or another one on its line, as in `if (isGranted) votes++`. */
function changedOnLineOf({ func, line }: Stmt): string[] {
  const stmts = func.stmts.filter((each) => each.line === line && each.kind !== 'loop');
  const targets = stmts.flatMap(({ assignments }) => assignments.map(({ target }) => target));
  const within = stmts
    .flatMap(exprsOf)
    .flatMap((each) => (isOperation(each, ...CHANGING) && operandsOf(each)[0]) || []);
  return [...targets, ...within].map(({ text }) => text);
}

/** The record has only the state at the end of a step, so it tells the result of a statement that ran once and wrote last. */
function assignedBy(trace: Trace, execution: Execution): ExpressionValue[] {
  const { step, stmt } = execution;
  const [{ target } = {}] = stmt.assignments.length === 1 ? stmt.assignments : [];
  if (target === undefined || !trace.writersIn(step).has(stmt)) return [];
  if (!trace.ranOnce(execution)) return [];
  const { code } = trace;
  const [change, other] = code.variables
    .differencesIn(step)
    .filter(({ site }) => code.stmtOf(code.statementAt(site)) === stmt);
  // The change of one element is not the value of its list.
  const isTarget = change?.path.at(-1)?.replace(/^\[.*/s, '[]') === accessOf(target).path.at(-1);
  if (change?.after === undefined || other !== undefined || !isTarget) return [];
  // A time is shown as `at 5 ms`, which cannot follow "from", "to" or "becomes".
  const [before = '', after = ''] = [change.before, change.after].map((text) => text?.replace(/^at /, ''));
  const isOwn = trace
    .stmtsIn(step)
    .every((each) => each === stmt || !each?.assignments.some((one) => one.target.text === target.text));
  const showsBoth = isOwn && before !== '' && before !== after && before.length + after.length <= SHORT_CHARS;
  // Of a list that has shrunk, only the length is told.
  const value =
    !showsBoth && /^\d+ elements$/.test(before) && /^\d+$/.test(after) ? `a list of length ${after}` : after;
  return [{ expression: target.text, value, isAssigned: true, ...(showsBoth && { before: shownLine(before) }) }];
}

/** Leaves out long values, such as a whole server, unless a subject has no others. */
function telling(all: readonly ExpressionValue[], isSubject: boolean): ExpressionValue[] {
  const distinct = uniqueBy(all, ({ expression }) => expression);
  const short = distinct.filter(({ value, isAssigned }) => value.length <= SHORT_CHARS || (isAssigned && isSubject));
  const kept =
    short.length > 0 || !isSubject
      ? short
      : distinct.filter(({ value }) => !value.startsWith('{') || value.length <= VALUE_CHARS_MAX);
  // `next[peer]` says more than `peer`.
  const outer = kept.filter(({ expression }) => expression.includes(`[${kept[0]?.expression}]`)).slice(0, 1);
  return [...new Set([...outer, ...kept])].slice(0, VALUES_MAX).map((each) => ({
    ...each,
    expression: shownLine(each.expression),
    value: shownLine(cutMiddle(each.value, VALUE_CHARS_MAX)),
  }));
}
