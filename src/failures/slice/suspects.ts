import { isOfRaft } from '../own-code/own-code.ts';
import { describeDifference } from '../own-code/variable-history.ts';
import { type Expr, exprsOf, inputsOf, isOperation, operandsOf, type Stmt } from '../source/syntax.ts';
import { whyMissing, whyReached } from './control-dependences.ts';
import { whyValue } from './data-dependences.ts';
import { evaluate } from './evaluate.ts';
import { whyMessage } from './messages.ts';
import type { Lead, Question } from './question.ts';
import type { Sources } from './sources.ts';
import type { Suspect } from './suspect.ts';
import type { Execution } from './trace.ts';
import { whyVariable } from './variables.ts';
import { whyWaiting } from './waits.ts';

type Blame = Extract<Question, { kind: 'blame' }>;

const QUESTIONS_MAX = 700;
/** A lead with a smaller share of the suspicion is dropped. */
const WEIGHT_MIN = 0.04;
/** A statement gains this share of the weight of each further way that leads to it. */
const FURTHER_SHARE = 0.15;
/** The share that is left for a statement of Raft if only a service has broken an obligation. */
const TRUSTED = 0.15;
const VALUES_MAX = 4;
const TEXT_CHARS_MAX = 200;
const COMPARISONS = ['<', '<=', '>', '>='];

/** Follows the leads through the run, the heaviest first. @returns the statements that they end at, the likeliest first. */
export function findSuspects(
  sources: Sources,
  leads: readonly Lead[],
  { most, trustsRaft }: { most: number; trustsRaft: boolean },
): Suspect[] {
  const waiting = [...leads];
  const asked = new Set<string>();
  const blamed = new Map<string, { blame: Blame; best: number; sum: number }>();
  for (let count = 0; waiting.length > 0 && count < QUESTIONS_MAX; ) {
    const place = waiting.reduce((best, [weight], at) => (weight > waiting[best]![0] ? at : best), 0);
    const [[weight, question]] = waiting.splice(place, 1) as [Lead];
    if (question.kind === 'blame') {
      const key = `${question.execution.stmt.func.file}:${question.line ?? question.execution.stmt.line}`;
      const trust = trustsRaft && isOfRaft(question.execution.stmt.func) ? TRUSTED : 1;
      const share = weight * trust * (question.note === undefined ? proneness(sources, question) : 1);
      const known = blamed.get(key) ?? { blame: question, best: 0, sum: 0 };
      blamed.set(key, { ...(share > known.best ? { blame: question, best: share } : known), sum: known.sum + share });
    } else if (!asked.has(keyOf(question))) {
      asked.add(keyOf(question));
      count++;
      for (const [share, next] of answer(sources, question))
        if (share * weight >= WEIGHT_MIN) waiting.push([share * weight, next]);
    }
  }
  const scoreOf = ({ best, sum }: { best: number; sum: number }) =>
    best + Math.min(best / 2, FURTHER_SHARE * (sum - best));
  const ranked = [...blamed.values()].sort((a, b) => scoreOf(b) - scoreOf(a));
  return ranked.slice(0, most).map(({ blame }) => describe(sources, blame));
}

function answer(sources: Sources, question: Exclude<Question, Blame>): Lead[] {
  switch (question.kind) {
    case 'value':
      return whyValue(sources, question);
    case 'variable':
      return whyVariable(sources, question);
    case 'message':
      return whyMessage(sources, question);
    case 'reach':
      return whyReached(sources, question);
    case 'missing':
      return whyMissing(sources, question);
    case 'wait':
      return whyWaiting(sources, question);
  }
}

/** A question is asked once on each node, except where its answer depends on a caller or on the time. */
function keyOf(question: Exclude<Question, Blame>): string {
  const placeOf = ({ func, at }: Stmt) => `${func.file}:${at}`;
  const { kind } = question;
  if (kind === 'message') return `${question.side} ${question.message.sent} ${question.path.join('')}`;
  if (kind === 'variable') return `${question.moment.step.event} ${question.path.join('')}`;
  if (kind === 'missing') return `${question.until.step.node} ${placeOf(question.stmt)}`;
  const { step, stmt, caller } = question.execution;
  const part = kind === 'value' ? `${question.expr.at} ${question.expr.text} ${question.path.join('')}` : '';
  return `${kind} ${step.node} ${placeOf(stmt)} ${caller?.execution.stmt.at} ${part}`;
}

/** How likely a statement is to be the faulty one among those on a way: one that decides or computes more than one that copies. */
function proneness(sources: Sources, { execution, line }: Blame): number {
  const { trace } = sources;
  const { stmt } = execution;
  const exprs = exprsOf(stmt).filter((each) => line === undefined || each.line === line || stmt.line === stmt.lastLine);
  const has = (...operators: string[]) => exprs.some((each) => isOperation(each, ...operators));
  const plainOf = (expr: Expr | undefined) => expr && evaluate(sources, execution, expr)?.plain;
  const isAt = (operators: readonly string[], isEqual: boolean) =>
    exprs.some((each) => {
      const [a, b] = isOperation(each, ...operators) ? operandsOf(each).map(plainOf) : [];
      return a !== undefined && b !== undefined && (a === b) === isEqual;
    });
  // A condition that has no code is constant. One that is decided by equality, or by one operand, is the easiest to get wrong.
  if (stmt.kind === 'if' && trace.isSilent(stmt)) return 2;
  const doubt = (isAt(COMPARISONS, true) ? 1.25 : 1) * (isAt(['&&', '||'], false) ? 1.1 : 1);
  const isStored = stmt.assignments.some(({ target }) => target.kind !== 'name') || line !== undefined;
  const isShared = trace.program.callSitesOf(stmt.func).length > 3 && stmt.func.stmts.length <= 3;
  const kind = has(...COMPARISONS, '==', '!=', '&&', '||')
    ? 1
    : stmt.condition !== undefined
      ? 0.75
      : has('+', '-', '*', '/', '%', '[:]', '++', '+=', '-=')
        ? 0.9
        : isStored
          ? 0.75
          : trace.program.effectsOf(stmt).some((each) => each !== 'lock' && each !== 'unlock')
            ? 0.6
            : 0.4;
  return kind * doubt * (isShared ? 0.6 : 1) * (isRoutine(sources, execution) ? 0.4 : 1);
}

/** A check of an error, or of the flag that `Kill` sets, that finds nothing. */
function isRoutine({ trace }: Sources, { stmt, outcome }: Execution): boolean {
  const { condition, children } = stmt;
  const isEndless =
    stmt.kind === 'loop' &&
    stmt.parent === undefined &&
    stmt.assignments.length === 0 &&
    children.length > 1 &&
    outcome !== false;
  const isError = operandsOf(condition ?? stmt.values[0] ?? { ...stmt, kind: 'literal' }).some(
    ({ text }) => text === 'nil',
  );
  return (
    isEndless ||
    (isError &&
      outcome === false &&
      children.some((each) => each.kind === 'return' || trace.program.effectsOf(each).includes('exit')))
  );
}

function describe(sources: Sources, { execution, line = execution.stmt.line, note }: Blame): Suspect {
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
  const hasRun = sources.trace.hasRun(stmt.func);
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
