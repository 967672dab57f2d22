import { remembered } from '../../base/remembered.ts';
import { exprsOf, type Func, lastName, parentsOf } from '../source/syntax.ts';
import { isCondition, type Ran } from './code-of-run.ts';
import type { ParsedCode } from './parsed-code.ts';

/**
 * Go's compiler interleaves the instructions of nearby lines. This puts such lines back into the order of the source, each
 * once. Wherever the program itself may have gone backwards, the recorded order stays.
 */
export function inSourceOrder(recorded: readonly Ran[], code: Pick<ParsedCode, 'stmtOf'>): Ran[] {
  const isUnstructured = remembered(recursesOrJumps);
  const firstLineOf = remembered((own: number) =>
    Math.min(...recorded.flatMap(({ statement }) => (statement.function === own ? statement.line : []))),
  );

  function belongsBefore(ran: Ran, other: Ran | undefined): boolean {
    const { line, column, function: own } = ran.statement;
    // Only the statements of TypeScript have a column, and their order is exact.
    if (column !== undefined || !isSameStretch(ran, other) || other.statement.line <= line) return false;
    const stmt = code.stmtOf(ran.statement);
    const passed = code.stmtOf(other.statement);
    if (stmt === undefined || passed === undefined) return false;
    if (stmt === passed) return true;
    const mayBeNextCall = line === firstLineOf(own);
    if (mayBeNextCall || stmt.kind === 'defer' || passed.kind === 'case' || isUnstructured(stmt.func)) return false;
    // The head of a loop separates its rounds, but that of a bare `for` has no code.
    return parentsOf(passed).every(
      (loop) => loop.kind !== 'loop' || (loop !== stmt && (exprsOf(loop).length > 0 || loop.line > line)),
    );
  }

  const ordered: Ran[] = [];
  for (const ran of recorded) {
    let at = ordered.length;
    while (belongsBefore(ran, ordered[at - 1])) at--;
    const before = ordered[at - 1];
    const isRepeated = before?.statement === ran.statement && isSameStretch(ran, before);
    if (!isRepeated || (at === ordered.length && isCondition(before))) ordered.splice(at, 0, ran);
    else if (isCondition(ran)) ordered[at - 1] = { ...before, outcome: ran.outcome };
  }
  return ordered;
}

function isSameStretch({ statement, turn, gaps }: Ran, other: Ran | undefined): other is Ran {
  return other?.statement.function === statement.function && other.turn === turn && other.gaps === gaps;
}

function recursesOrJumps({ name, stmts }: Func): boolean {
  return stmts.some(
    (stmt) =>
      stmt.text.startsWith('goto ') ||
      exprsOf(stmt).some((each) => each.kind === 'call' && lastName(each.callee) === name),
  );
}
