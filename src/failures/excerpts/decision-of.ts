import { uniqueBy } from '../../base/group-by.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { readsMessage } from './entry-lines.ts';
import { type Passage, subjectOf } from './passage.ts';
import { guardsOf, questionOf, withPredicate } from './service-lines.ts';

const GUARDS_MAX = 3;

/** A statement with the conditions that have let it run, and what these have asked. */
export function decisionOf(trace: Trace, execution: Execution | undefined, lead?: string): Passage[] {
  if (execution === undefined) return [];
  const guards = guardsOf(trace, execution)
    .filter(({ stmt }) => !readsMessage(stmt) || stmt.line === execution.stmt.line)
    .slice(0, GUARDS_MAX);
  // A condition on the statement's own line has the values that matter.
  const [main = execution, ...others] = uniqueBy(
    [...guards.filter(({ stmt }) => stmt.line === execution.stmt.line), execution, ...guards],
    ({ stmt }) => stmt.line,
  );
  const predicates = [...guards, execution]
    .filter(({ stmt }) => questionOf(stmt) !== undefined)
    .flatMap((each) => withPredicate(trace, each, {}).slice(1))
    .filter(({ subjects: [{ execution: own }] }) => !(own && /getState\(/i.test(own.stmt.text)));
  return [{ lead, subjects: [subjectOf(main), ...others.map((each) => subjectOf(each))] }, ...predicates];
}

/** The same executions are meant, and no others of their step. */
export function exactly(passages: readonly Passage[], isExact: boolean = true): Passage[] {
  return passages.map(({ subjects: [main, ...others], ...passage }) => ({
    ...passage,
    subjects: [{ ...main, isExact }, ...others.map((each) => ({ ...each, isExact }))],
  }));
}
