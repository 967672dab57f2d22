import type { Program } from '../failures/source/program.ts';
import { accessOf, type Expr, isOperation, operandsOf, receiverOf, type Stmt } from '../failures/source/syntax.ts';
import { languageOf } from './languages.ts';

/** An expression that can be evaluated once more without any effect. */
export interface VariableRead {
  text: string;
  /** Lower ranks tell more: local variables and the lengths of sliced lists, then fields, then other lengths. */
  rank: number;
  /** True for the length of something that is indexed. */
  isBound?: true;
}

/** The variables that an expression of a statement reads, with the length of each list that it indexes. */
export function variablesRead(program: Program, stmt: Stmt, whole: Expr): VariableRead[] {
  const { lengthOf } = languageOf(stmt.func.file);
  const isReceiver = ({ text }: Expr) => text === 'this' || text === receiverOf(stmt.func)?.name;
  const isVariable = (expr: Expr) => {
    const { base } = accessOf(expr);
    if (base.kind !== 'name' || base.text === '_' || !isPure(expr) || expr.text.includes('\n')) return false;
    const declaration = program.declarationOf(stmt, base);
    return isReceiver(base) || (declaration !== undefined && !('func' in declaration && declaration.func.isTopLevel));
  };
  /** The reads that lead to a variable, without its own value. */
  const within = (expr: Expr): VariableRead[] => {
    const [of, ...indices] = operandsOf(expr);
    if (of === undefined) return [];
    if (expr.kind === 'field') return within(of);
    if (expr.kind !== 'index' && !isOperation(expr, '[:]')) return read(expr);
    const length = isVariable(of)
      ? [{ text: lengthOf(of.text), rank: expr.kind === 'index' ? 2 : 0, isBound: true as const }]
      : [];
    return [...within(of), ...indices.flatMap(read), ...length];
  };
  const read = (expr: Expr): VariableRead[] => {
    const { text } = expr;
    const operands = operandsOf(expr);
    if (expr.kind === 'name') return isVariable(expr) && !isReceiver(expr) ? [{ text, rank: 0 }] : [];
    if (expr.kind === 'field' || expr.kind === 'index')
      return [...(isVariable(expr) ? [{ text, rank: 1 }] : []), ...within(expr)];
    if (expr.kind === 'call') {
      if (isPure(expr) && expr.args.every(isVariable)) return [{ text, rank: 1 }];
      return [...within(expr.callee), ...expr.args.flatMap(read)];
    }
    if (isOperation(expr, '[:]')) return within(expr);
    // A call may be about to fill the variable whose address it gets.
    return operands.flatMap(isOperation(expr, '&', '<-') && operands.length === 1 ? within : read);
  };
  return read(whole);
}

function isPure(expr: Expr): boolean {
  if (expr.kind === 'call') return expr.callee.text === 'len' && expr.args.every(isPure);
  if (expr.kind === 'operation' && !isOperation(expr, '+', '-', '*', '/', '%')) return false;
  return expr.kind !== 'function' && expr.kind !== 'composite' && operandsOf(expr).every(isPure);
}
