import { type Expr, isOperation, operandsOf } from '../source/syntax.ts';

/** The operands of a condition below all of its `&&`, `||` and `!`. */
export function leavesOf(condition: Expr): Expr[] {
  return isOperation(condition, '&&', '||', '!') ? operandsOf(condition).flatMap(leavesOf) : [condition];
}

/**
 * The value of a condition, and the operands that suffice for that value.
 *
 * @param known the operands that were evaluated.
 * @returns undefined if the evaluation has not ended.
 */
export function decidingOperands(
  condition: Expr,
  known: ReadonlyMap<Expr, boolean>,
): { holds: boolean; operands: Expr[] } | undefined {
  const holds = known.get(condition);
  if (holds !== undefined) return { holds, operands: [condition] };
  if (!isOperation(condition, '&&', '||', '!')) return undefined;
  const [left, right] = operandsOf(condition).map((each) => decidingOperands(each, known));
  if (isOperation(condition, '!')) return left && { ...left, holds: !left.holds };
  const decisive = [left, right].find((each) => each?.holds === isOperation(condition, '||'));
  return decisive ?? (left && right && { holds: left.holds, operands: [...left.operands, ...right.operands] });
}
