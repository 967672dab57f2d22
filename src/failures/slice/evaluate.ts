import { showValue } from '../../harness/nodes/variables/value.ts';
import { asValue, type Variable } from '../own-code/variable.ts';
import { shorten } from '../record/describe-step.ts';
import type { Json } from '../record/read-json.ts';
import {
  ANY_INDEX,
  accessOf,
  type Call,
  type Expr,
  type Func,
  lastName,
  parentsOf,
  partsOf,
} from '../source/syntax.ts';
import { isSameField, type Source, type Sources } from './sources.ts';
import type { Path } from './state.ts';
import type { Execution, Moment, Trace } from './trace.ts';

/** The value of an expression. */
export interface Known {
  /** A number, a truth value or a string; absent for anything else. */
  plain?: number | boolean | string | undefined;
  length?: number | undefined;
  text: string;
}

const DEPTH_MAX = 12;
const VALUE_CHARS = 40;
/** The errors of the hand-outs are strings that equal their names. */
const ERROR = /^(OK|Err\w+)$/;

const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '%': (a, b) => a % b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/**
 * Computes the value that an expression had, from the recorded variables and messages: a run records no locals.
 *
 * @returns undefined wherever that is not certain.
 */
export function evaluate(sources: Sources, use: Execution, expr: Expr, path: Path = [], depth = 0): Known | undefined {
  if (depth > DEPTH_MAX) return undefined;
  const inner = (part: Expr | undefined, rest: Path = []) => part && evaluate(sources, use, part, rest, depth + 1);
  const { base, path: own } = accessOf(expr, (index) => segmentFor(inner(index)));
  const whole = [...own, ...path];
  if (whole.includes(ANY_INDEX)) return undefined;
  const getter = sources.trace.program.getterOf(use.stmt, expr);
  if (getter !== undefined) return ofReturn(sources, returnOf(sources.trace, use, [getter], undefined), path, depth);
  switch (base.kind) {
    case 'literal':
      return whole.length === 0 ? ofText(base.text.replace(/^'(.*)'$/, '"$1"').replace(/(?<=^\d+)_/g, '')) : undefined;
    case 'name': {
      const [source, ...others] = sources.of(use, base, whole);
      if ([source, ...others].some((each) => each && isUncertain(sources.trace, use, each))) return undefined;
      if (source === undefined) return ERROR.test(lastName(expr)) ? ofText(`"${lastName(expr)}"`) : undefined;
      return ofSource(sources, use, source, depth + 1);
    }
    case 'composite':
      return inner(base.items.find(({ key }) => isSameField(`.${key}`, whole[0] ?? ''))?.value, whole.slice(1));
    case 'call':
      return ofCall(sources, use, base, whole, depth);
    case 'operation': {
      // A sign is an operation with zero.
      const operands = base.operands.map((each) => inner(each)?.plain);
      const isSign = base.operator === '-' && operands.length === 1;
      return whole.length === 0 ? compute(base.operator, isSign ? [0, ...operands] : operands, use) : undefined;
    }
    default:
      return undefined;
  }
}

export function segmentFor(index: Known | undefined): string {
  return index?.plain === undefined ? ANY_INDEX : `[${JSON.stringify(index.plain)}]`;
}

/** The `return` with which one of some functions has answered a call. @param until a moment at which the call is over. */
export function returnOf(
  trace: Trace,
  use: Execution,
  callees: readonly Func[],
  call: Call | undefined,
  until?: Moment,
): Execution | undefined {
  const returns = callees.flatMap(({ stmts }) => stmts.filter(({ kind }) => kind === 'return'));
  // The compiler may put an inlined function before the line of its call.
  const since = { step: use.step, position: use.position - Number(use.step.goroutines !== undefined) };
  const found =
    trace.lastBefore(trace.after(use), returns, { since }) ??
    (until && returns.length > 1 ? trace.lastBefore(until, returns, { since: use, isOwn: true }) : undefined);
  const silent = returns.length === 1 ? returns : returns.filter((each) => trace.isSilent(each));
  const [only] = callees.length === 1 && silent.length === 1 ? silent : [];
  const later = only && until && trace.lastBefore(until, [only], { since: use, isOwn: true });
  const execution = found ?? later ?? (only && { step: use.step, position: trace.after(use).position - 1, stmt: only });
  return execution && { ...execution, caller: { execution: use, call } };
}

/** The expression of a `return` that has the wanted result, and the rest of the path. */
export function resultOf({ stmt }: Execution, path: Path): { value: Expr | undefined; path: Path } {
  const { values, func, at, line } = stmt;
  const named = func.results.map((text): Expr => ({ kind: 'name', text, at, end: at, line }));
  const results = values.length > 0 ? values : named;
  const isOne = path[0]?.startsWith('#') && results.length > 1;
  return isOne ? { value: results[Number(path[0]?.slice(1))], path: path.slice(1) } : { value: results[0], path };
}

function ofReturn(sources: Sources, returned: Execution | undefined, path: Path, depth: number): Known | undefined {
  const result = returned && resultOf(returned, path);
  return returned && result?.value && evaluate(sources, returned, result.value, result.path, depth + 1);
}

function ofCall(sources: Sources, use: Execution, call: Call, path: Path, depth: number): Known | undefined {
  const callees = sources.trace.program.calleesOf(use.stmt, call);
  const name = lastName(call.callee).toLowerCase();
  if (/^(len|min|max|u?int\d*)$/.test(name) && path.length === 0) {
    const args = call.args.map((each) => evaluate(sources, use, each, [], depth + 1));
    const numbers = args.map((each) => (name === 'len' ? each?.length : each?.plain));
    if (!numbers.every((each) => typeof each === 'number') || numbers.length === 0) return undefined;
    if (callees.length === 0) return ofText(String(name === 'max' ? Math.max(...numbers) : Math.min(...numbers)));
  }
  // Two calls of one function in a statement cannot be told apart, unless it does nothing but return.
  const isOnce =
    sources.trace.program.callsIn(use.stmt).filter((each) => lastName(each.callee) === lastName(call.callee)).length ===
    1;
  if (!isOnce && callees.some(({ stmts }) => stmts.length > 1)) return undefined;
  return ofReturn(sources, returnOf(sources.trace, use, callees, call), path, depth);
}

function ofSource(sources: Sources, use: Execution, source: Source, depth: number): Known | undefined {
  const { run } = sources.trace;
  switch (source.kind) {
    case 'state': {
      const isLength = source.path.at(-1) === '.length';
      const { variable, isExact } = sources.state.at(use, isLength ? source.path.slice(0, -1) : source.path) ?? {};
      if (variable === undefined || !isExact) return undefined;
      return isLength ? variable.parts && ofText(String(variable.parts.size)) : ofVariable(variable);
    }
    case 'message': {
      const { message, side, path } = source;
      if (side === 'reply' && message.returned === undefined) return undefined;
      const json = run.value(side === 'request' ? message.args : message.value);
      return ofJson(partOf(json, path) ?? partOf(json, ['.reply', ...path]));
    }
    case 'definition': {
      const { execution, write, path, isWhole } = source;
      // The rounds of a loop are not told apart, and neither are the calls of an async function.
      const isCounter =
        execution.stmt.kind === 'loop' ||
        (write.value && partsOf(write.value).some(({ text }) => text === write.target.text));
      if (!isWhole || isCounter || write.value === undefined || !isSameCall(sources.trace, use, execution))
        return undefined;
      return evaluate(sources, execution, write.value, path, depth);
    }
    case 'argument':
      return source.isWhole && isSameCall(sources.trace, use, source.execution)
        ? evaluate(sources, source.execution, source.value, source.path, depth)
        : undefined;
    default:
      return undefined;
  }
}

/** The compiler may turn the assignment of a local into a conditional move, or leave it out. Then its line says nothing. */
function isUncertain({ program }: Trace, use: Execution, source: Source): boolean {
  const stmt =
    source.kind === 'skipped' ? source.stmt : source.kind === 'definition' ? source.execution.stmt : undefined;
  if (stmt === undefined || use.step.goroutines === undefined || program.callsIn(stmt).length > 0) return false;
  const isLocal = stmt.assignments.some(({ target }) => target.kind === 'name');
  if (source.kind === 'skipped') return isLocal || stmt.parent?.children.length === 1;
  return isLocal && stmt.parent !== undefined && !parentsOf(use.stmt).includes(stmt.parent);
}

function isSameCall({ run }: Trace, { step }: Execution, earlier: Execution): boolean {
  if (earlier.step === step || step.goroutines !== undefined) return true;
  const message = run.messageOf(step);
  return earlier.step.event === message?.sent && earlier.step.sends?.length === 1;
}

function compute(operator: string, [a, b, c]: readonly Known['plain'][], { step }: Execution): Known | undefined {
  const of = (value: Known['plain']) => (value === undefined ? undefined : ofText(JSON.stringify(value)));
  if (operator === '&&' || operator === '||') {
    const decisive = operator === '||';
    return of(a === decisive || b === decisive ? decisive : a === !decisive && b === !decisive ? !decisive : undefined);
  }
  if (operator === '?:') return of(a === true ? b : a === false ? c : undefined);
  if (operator === '!') return of(typeof a === 'boolean' ? !a : undefined);
  if (operator === '==' || operator === '!=')
    return of(a !== undefined && typeof a === typeof b ? (a === b) === (operator === '==') : undefined);
  if (typeof a !== 'number' || typeof b !== 'number') return undefined;
  if (operator === '/' && b !== 0) return of(step.goroutines === undefined ? a / b : Math.trunc(a / b));
  return of(ARITHMETIC[operator]?.(a, b));
}

/** `3`, `2 (Leader)`, `true`, `"x"`. */
function ofText(text: string): Known {
  const number = /^-?\d{1,15}(\.\d+)?(?=$| \(\w+\)$)/.exec(text)?.[0];
  if (number !== undefined) return { plain: Number(number), text };
  if (text === 'true' || text === 'false') return { plain: text === 'true', text };
  const string = /^"([^"\\…]*)"$/.exec(text)?.[1];
  return { plain: string, length: text === 'nil' ? 0 : string?.length, text: showValue(text, VALUE_CHARS) };
}

function ofVariable(variable: Variable): Known {
  const { text, parts } = variable;
  return parts === undefined ? ofText(text) : { length: parts.size, text: showValue(asValue(variable), VALUE_CHARS) };
}

function ofJson(json: Json | undefined): Known | undefined {
  if (json === undefined) return undefined;
  if (typeof json !== 'object') return { ...ofText(JSON.stringify(json)), text: shorten(json, VALUE_CHARS) };
  return {
    length: Array.isArray(json) ? json.length : json === null ? 0 : undefined,
    text: shorten(json, VALUE_CHARS),
  };
}

function partOf(json: Json | undefined, [segment, ...rest]: Path): Json | undefined {
  if (segment === undefined || json === undefined) return json;
  if (typeof json !== 'object' || json === null) return undefined;
  if (Array.isArray(json))
    return segment === '.length' ? json.length : partOf(json[Number(segment.slice(1, -1))], rest);
  return partOf(Object.entries(json).find(([name]) => isSameField(`.${name}`, segment))?.[1], rest);
}
