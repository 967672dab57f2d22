import { languageOf } from '../../languages/readers.ts';
import type { Program } from '../source/program.ts';
import { accessOf, type Expr, isOperation, operandsOf, partsOf, receiverOf, type Stmt } from '../source/syntax.ts';

/** An expression that can be evaluated once more without any effect. */
export interface VariableRead {
  text: string;
  /** Lower ranks tell more: a missing object, local variables, then the lengths of lists, then fields. */
  rank: number;
  /** For a length: the element or the slice that it bounds. */
  bounds?: string;
  /** For an object of which only a part is read: an expression with its value if it is null or undefined, and else with 0. */
  nullTest?: string;
}

/** The variables that an expression of a statement reads, with the length of each list that it indexes. */
export function variablesRead(program: Program, stmt: Stmt, whole: Expr): VariableRead[] {
  const { lengthOf, nullTestOf } = languageOf(stmt.func.file).probes;
  const isReceiver = ({ text }: Expr) => text === 'this' || text === receiverOf(stmt.func)?.name;
  const isVariable = (expr: Expr) => {
    const { base } = accessOf(expr);
    if (base.kind !== 'name' || base.text === '_' || !isPure(expr) || expr.text.includes('\n')) return false;
    return isReceiver(base) || isLocal(program, stmt, base);
  };
  /** The reads that lead to a variable, without its own value. */
  const within = (expr: Expr): VariableRead[] => {
    const [of, ...indices] = operandsOf(expr);
    if (of === undefined) return [];
    const mayBeNull = nullTestOf !== undefined && isVariable(of) && !isReceiver(of);
    const object = mayBeNull ? [{ text: of.text, rank: -1, nullTest: nullTestOf(of.text) }] : [];
    if (expr.kind === 'field') return [...object, ...within(of)];
    if (expr.kind !== 'index' && !isOperation(expr, '[:]')) return read(expr);
    if (!isVariable(of)) return [...within(of), ...indices.flatMap(read)];
    const length = lengthOf(of.text);
    // An element that is picked by the length, such as a median, depends on the order of the whole list.
    const isPicked = of.kind === 'name' && indices.flatMap(partsOf).some(({ text }) => text === length);
    return [
      ...object,
      ...within(of),
      ...(isPicked ? read(of) : []),
      ...indices.flatMap(read),
      { text: length, rank: 1, bounds: expr.text },
    ];
  };
  const read = (expr: Expr): VariableRead[] => {
    const { text } = expr;
    const operands = operandsOf(expr);
    if (expr.kind === 'name') return isVariable(expr) && !isReceiver(expr) ? [{ text, rank: 0 }] : [];
    if (expr.kind === 'field' || expr.kind === 'index')
      return [...(isVariable(expr) ? [{ text, rank: 2 }] : []), ...within(expr)];
    if (expr.kind === 'call') {
      if (isPure(expr) && expr.args.every(isVariable)) return [{ text, rank: 2 }];
      return [...within(expr.callee), ...expr.args.flatMap(read)];
    }
    if (isOperation(expr, '[:]')) return within(expr);
    // A call may be about to fill the variable whose address it gets.
    return operands.flatMap(isOperation(expr, '&', '<-') && operands.length === 1 ? within : read);
  };
  return read(whole);
}

export function isLocal(program: Program, stmt: Stmt, name: Expr): boolean {
  // The value of the variable of a `for … of` spans the whole loop, so its body sees no declaration.
  for (let outer = stmt.parent ?? stmt.func.outer; outer !== undefined; outer = outer.parent ?? outer.func.outer)
    if (outer.kind === 'loop' && outer.assignments.some(({ target }) => target.text === name.text)) return true;
  const declaration = program.declarationOf(stmt, name);
  return (
    declaration !== undefined &&
    !('func' in declaration && declaration.func.isTopLevel && declaration.parent === undefined)
  );
}

function isPure(expr: Expr): boolean {
  if (expr.kind === 'call') return expr.callee.text === 'len' && expr.args.every(isPure);
  if (expr.kind === 'operation' && !isOperation(expr, '+', '-', '*', '/', '%')) return false;
  return expr.kind !== 'function' && expr.kind !== 'composite' && operandsOf(expr).every(isPure);
}
