import type { Program } from '../source/program.ts';
import { accessOf, type Stmt } from '../source/syntax.ts';
import type { AddedPrint } from './probe-plan.ts';
import { isLocal } from './variables-read.ts';

/** The prints that follow the local variables of a name: at each assignment, and where a function takes it as a parameter. */
export function printsOfLocal(name: string, program: Program): AddedPrint[] {
  const assigns = (stmt: Stmt) =>
    stmt.kind !== 'switch' &&
    stmt.assignments.some(({ target }) => {
      const { base } = accessOf(target);
      return base.text === name && isLocal(program, stmt, base);
    });
  return (name === '_' ? [] : program.funcs).flatMap(({ file, params, body: [first], stmts, firstLine }) => {
    const print = { file, expressions: [name] };
    return [
      ...(first && params.includes(name)
        ? [{ ...print, line: firstLine, statement: { at: first.at, isAfter: false } }]
        : []),
      ...stmts.filter(assigns).map(({ line, at }) => ({ ...print, line, statement: { at, isAfter: true } })),
    ];
  });
}
