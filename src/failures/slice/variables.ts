import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Path } from '../own-code/variable.ts';
import { packageOf } from '../source/program.ts';
import { accessOf } from '../source/syntax.ts';
import { type Asked, askWhyNotRun, blame, examine, type Lead, ofWrite, scaled } from './question.ts';
import type { Sources } from './sources.ts';
import { fieldsIn } from './state.ts';
import { type Execution, endOf, lastOfEach } from './trace.ts';

/** Follows a variable to its last writer, and to the assignments that have not run since. @see Gyimóthy et al. 1999, relevant slicing. */
export function whyVariable(sources: Sources, { moment, path, package: name }: Asked<'variable'>): Lead[] {
  const { trace, state } = sources;
  const stmts = state.writersOf(name, path);
  const recorded = state.writerOf(moment, path);
  // An assignment of the value that is there already changes nothing, and so has no record.
  const latest = trace.lastBefore(moment, stmts, { since: recorded });
  const writers = lastOfEach([recorded, latest].filter((each) => each !== undefined));
  const boot = trace.bootOf(moment.step) ?? moment.step;
  const isInitial = writers.every((each) => each.step === boot);
  const skipped = stmts.filter(
    (stmt) => !writers.some((each) => each.stmt === stmt) && !trace.stmtsIn(boot).includes(stmt),
  );
  const since = recorded ?? { step: boot, position: 0 };
  const share = (isInitial ? 0.8 : 0.45) / Math.sqrt(skipped.length);
  const weight = !isInitial ? 0.8 : boot.isRestart && skipped.length > 0 ? 0.7 : skipped.length > 0 ? 0.25 : 0.35;
  return [
    ...writers.flatMap((execution) => {
      const own = trace.program.writesOf(execution.stmt);
      const write =
        own.find(({ target }) => fieldsIn(accessOf(target).path).some((field) => path.includes(field))) ?? own[0];
      const written = write ? accessOf(write.target).path : [];
      const last = path.lastIndexOf(fieldsIn(written).at(-1) ?? '');
      const rest = last < 0 ? path.slice(1) : path.slice(last + written.length - written.lastIndexOf(path[last]!));
      const leads = write
        ? ofWrite(execution, write, [...write.part, ...rest], { control: isInitial ? 0 : 0.8 })
        : examine(1, execution);
      return scaled(execution === recorded || recorded === undefined ? weight : 0.8 * weight, leads);
    }),
    ...(isInitial && skipped.length > 0 ? scaled(0.8, notRestored(sources, boot, name, path)) : []),
    ...skipped.map((stmt) => askWhyNotRun(share, stmt, { since, until: moment })),
  ];
}

/**
 * A restart has left a variable as it is in a new server. The statements that restore the others are those that run in a restart,
 * and not in the first start.
 */
export function notRestored({ trace, state }: Sources, boot: RecordedStep, name: string, path: Path): Lead[] {
  const [first] = trace.stepsOf(boot.node);
  if (!boot.isRestart || first === undefined) return [];
  const before = trace.stepsOf(boot.node).findLast(({ event }) => event < boot.event) ?? first;
  if (state.at(endOf(before), path)?.writer.event === trace.bootOf(before)?.event) return [];
  const restoring = trace
    .executionsIn(boot)
    .filter(({ stmt }) => packageOf(stmt.func) === name && !trace.stmtsIn(first).includes(stmt));
  const writers = state.writersOf(name, path);
  const stores = ({ stmt }: Execution) =>
    trace.program.writesOf(stmt).some(({ target }) => state.isBase(stmt, accessOf(target).base));
  const last = restoring.filter((each) => trace.turnAt(each) === 0).findLast(stores);
  if (last === undefined || restoring.some(({ stmt }) => writers.includes(stmt))) return [];
  return [blame(1.2, last, `the restart does not set ${fieldsIn(path).slice(1).slice(-2).join('').slice(1)}`)];
}
