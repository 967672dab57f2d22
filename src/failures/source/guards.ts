import type { Program } from './program.ts';
import { blockOf, parentsOf, type Stmt, subtreeOf } from './syntax.ts';

/** A condition on which it depends whether a statement runs. */
export interface Guard {
  stmt: Stmt;
  /** The outcome that leads towards the statement. */
  way: boolean;
  /** True: it is not around the statement, but may jump past it, or hold it up. */
  isExit: boolean;
}

/** The control dependences of a statement in its function, in the order of the source. @see Ferrante et al. 1987 */
export function guardsOf(program: Program, stmt: Stmt): Guard[] {
  const guards = [stmt, ...parentsOf(stmt)].flatMap((own): Guard[] => {
    const { parent, isElse } = own;
    const earlier = blockOf(own).filter((each) => each.at < own.at);
    const exits = own.kind === 'case' ? [] : earlier.flatMap((each) => exitsIn(program, each));
    const isChoice = parent !== undefined && parent.kind !== 'switch' && parent.kind !== 'select';
    return isChoice ? [...exits, { stmt: parent, way: !isElse, isExit: false }] : exits;
  });
  return [...new Map(guards.map((guard) => [guard.stmt, guard])).values()].sort((a, b) => a.stmt.at - b.stmt.at);
}

/** The conditions in a statement under which the one after it does not run. */
function exitsIn(program: Program, top: Stmt): Guard[] {
  const within = (stmt: Stmt) => [stmt, ...parentsOf(stmt)].filter((each) => each.at >= top.at);
  const leaves = (stmt: Stmt) =>
    stmt.kind === 'return' ||
    program.effectsOf(stmt).includes('exit') ||
    (stmt.kind === 'jump' && !within(stmt).some(({ kind }) => kind === 'loop'));
  const isWaiting = top.kind === 'loop' && top.condition !== undefined && top.assignments.length === 0;
  const jumps = subtreeOf(top)
    .filter(leaves)
    .flatMap((jump) =>
      within(jump).flatMap(({ parent, isElse }): Guard | [] =>
        parent?.condition !== undefined && parent.at >= top.at ? { stmt: parent, way: isElse, isExit: true } : [],
      ),
    );
  return isWaiting ? [...jumps, { stmt: top, way: false, isExit: true }] : jumps;
}
