import { describeDifference } from '../own-code/variable-history.ts';
import { type Expr, exprsOf, inputsOf, operandsOf } from '../source/syntax.ts';
import { evaluate } from './evaluate.ts';
import type { Asked } from './question.ts';
import type { Sources } from './sources.ts';
import type { Suspect } from './suspect.ts';
import type { Execution } from './trace.ts';

const VALUES_MAX = 4;
const TEXT_CHARS_MAX = 200;

export function describeSuspect(
  sources: Sources,
  { execution, line = execution.stmt.line, note }: Asked<'blame'>,
): Suspect {
  const { code } = sources.trace;
  const { stmt, step } = execution;
  const { file } = stmt.func;
  const isPart = line !== stmt.line || stmt.lastLine === line;
  const rest = stmt.text
    .split('\n')
    .slice(1)
    .map((each) => each.replace(/(^|\s)\/\/.*/, '').trim());
  const isLong = !isPart && !exprsOf(stmt).some(({ kind }) => kind === 'function');
  const text = [code.textOf({ file, line }) || stmt.text, ...(isLong ? rest : [])].join(' ');
  const computed =
    stmt.condition && stmt.kind !== 'loop' ? evaluate(sources, execution, stmt.condition)?.plain : undefined;
  // Values that contradict the way that the condition went belong to another moment.
  const isSound = computed === undefined || execution.outcome === undefined || computed === execution.outcome;
  const hasRun =
    execution.position >= 0 && note === undefined
      ? sources.trace.hasRun(stmt.func)
      : sources.trace.stmtsIn(step).includes(stmt);
  // A change is that of the last round of a loop, and may have had other writers before.
  const isOnce =
    step.told !== 'boot' && sources.trace.executionsIn(step).filter((each) => each.stmt === stmt).length === 1;
  const changes = isOnce
    ? code.variables.differencesIn(step).filter(({ site }) => code.stmtOf(code.statementAt(site)) === stmt)
    : [];
  const isIn = (expr: Expr) => line === stmt.line || expr.line === line;
  const values = isSound && hasRun ? inputsOf(stmt).flatMap((expr) => valuesIn(sources, execution, expr, isIn)) : [];
  const outcome = execution.outcome ?? computed;
  return {
    file,
    line,
    text: text.length > TEXT_CHARS_MAX ? `${text.slice(0, TEXT_CHARS_MAX)}…` : text,
    event: step.event,
    ...(note === undefined
      ? typeof outcome === 'boolean' && line === stmt.line && { note: outcome ? 'yes' : 'no' }
      : { note }),
    values: [...new Set([...changes.slice(0, 1).map((each) => describeDifference(each)), ...values])].slice(
      0,
      VALUES_MAX,
    ),
  };
}

/** The largest variables and calls in an expression whose values are known. */
function valuesIn(sources: Sources, execution: Execution, expr: Expr, isIn: (expr: Expr) => boolean): string[] {
  const isLeaf = ['name', 'field', 'index', 'call'].includes(expr.kind);
  const known = isLeaf && isIn(expr) ? evaluate(sources, execution, expr) : undefined;
  // The name of a state or of an error says more than its value.
  const declaration = expr.kind === 'name' ? sources.trace.program.declarationOf(execution.stmt, expr) : undefined;
  const isGlobal = declaration !== undefined && 'kind' in declaration && declaration.func.isTopLevel;
  const isConstant = known?.plain === expr.text.split('.').at(-1) || (isGlobal && !(Number(known?.plain) >= 10));
  if (execution.stmt.assignments.some(({ target }) => target.text === expr.text)) return [];
  if (known !== undefined) return isConstant || expr.text.length > 48 ? [] : [`${expr.text} = ${known.text}`];
  const inner =
    expr.kind === 'call'
      ? expr.args
      : expr.kind === 'field' && expr.of.kind !== 'index' && expr.of.kind !== 'call'
        ? []
        : operandsOf(expr);
  return inner.flatMap((each) => valuesIn(sources, execution, each, isIn));
}
