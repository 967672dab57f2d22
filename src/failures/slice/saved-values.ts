import { groupName } from '../record/requests.ts';
import type { Effect } from '../source/effects.ts';
import { packageOf } from '../source/program.ts';
import type { Call, Func, Stmt } from '../source/syntax.ts';
import { blame, type Lead } from './question.ts';
import type { Path } from './state.ts';
import { byTime, type Execution, endOf, type Moment, type Trace } from './trace.ts';

/** The nth value that a function decodes is the nth that the last one has encoded. */
export function ofDecode(trace: Trace, execution: Execution, call: Call, path: Path): Lead[] {
  const { program } = trace;
  const callsOf = ({ stmts }: Func, effect: Effect) =>
    stmts.flatMap((stmt) =>
      program
        .callsIn(stmt)
        .flatMap((each) => (program.effectsOfCall(stmt, each).includes(effect) ? { stmt, call: each } : [])),
    );
  const place = callsOf(execution.stmt.func, 'decode').findIndex((each) => each.call === call);
  const encoders = program
    .stmtsIn(packageOf(execution.stmt.func))
    .filter((stmt) => program.effectsOf(stmt).includes('encode'));
  const last = lastAnywhere(trace, execution, encoders);
  const twin = last && callsOf(last.stmt.func, 'encode')[place];
  if (last === undefined) return [];
  if (twin === undefined) return [blame(1, last, `encodes no value for line ${execution.stmt.line}`)];
  const encoded = trace.lastRun(endOf(last.step), twin.stmt) ?? last;
  return [
    blame(0.8, encoded),
    ...twin.call.args.map((expr): Lead => [0.7, { kind: 'value', execution: encoded, expr, path }]),
  ];
}

/** The last execution on a node in any of its lives, or else on another node of its group. */
export function lastAnywhere(trace: Trace, { step, position }: Moment, stmts: readonly Stmt[]): Execution | undefined {
  const { run } = trace;
  const group = [...run.record.nodes.keys()].filter((node) => groupName(run, node) === groupName(run, step.node));
  const lastOn = (node: number) => {
    const [first] = trace.stepsOf(node);
    const end = node === step.node ? { step, position } : { step: { ...step, node }, position: 0 };
    return first && trace.lastBefore(end, stmts, { since: { step: first, position: 0 } });
  };
  return (
    lastOn(step.node) ??
    group
      .flatMap((node) => lastOn(node) ?? [])
      .sort(byTime)
      .at(-1)
  );
}
