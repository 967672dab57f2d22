import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Path } from '../own-code/variable.ts';
import type { Write } from '../source/program.ts';
import { accessOf, type Expr, inputsOf, isOperation, type Stmt } from '../source/syntax.ts';
import type { Execution, Moment } from './trace.ts';

/** A question about a run. Its answer is a list of further questions, and in the end of statements to blame. */
export type Question =
  /** @property note the finding about it, if there is more than its having run. `isProved`: that finding is a defect, whatever has led to it. */
  | { kind: 'blame'; execution: Execution; line?: number | undefined; note?: string | undefined; isProved?: true }
  /** The origin of an expression's value. `until`: its calls have returned by then. */
  | { kind: 'value'; execution: Execution; expr: Expr; path: Path; until?: Moment | undefined }
  /** The origin of the value of a node's variable. */
  | { kind: 'variable'; moment: Moment; package: string; path: Path }
  /** The origin of the value in a field of a message. */
  | { kind: 'message'; message: RecordedMessage; side: 'request' | 'reply'; path: Path }
  /** The reason why a statement has run. `isLocal`: its caller is not in question. */
  | { kind: 'reach'; execution: Execution; isLocal?: boolean }
  /** The reason why a statement has not run in some time, on that node or in that goroutine. */
  | { kind: 'missing'; stmt: Stmt; since: Moment; until: Moment; isOwn?: boolean };

export type Asked<Kind> = Extract<Question, { kind: Kind }>;

/** A question, and the share of the suspicion that goes to it. */
export type Lead = readonly [weight: number, question: Question];

export function scaled(factor: number, leads: readonly Lead[]): Lead[] {
  return leads.map(([weight, question]) => [factor * weight, question]);
}

export function blame(weight: number, execution: Execution, note?: string): Lead {
  return [weight, { kind: 'blame', execution, note }];
}

export function finding(weight: number, execution: Execution, note: string): Lead {
  return [weight, { kind: 'blame', execution, note, isProved: true }];
}

export function askValue(weight: number, execution: Execution, expr: Expr, path: Path = [], until?: Moment): Lead {
  return [weight, { kind: 'value', execution, expr, path, until }];
}

export function askWhyRan(weight: number, execution: Execution, { isLocal = false } = {}): Lead {
  return [weight, { kind: 'reach', execution, isLocal }];
}

export function askWhyNotRun(weight: number, stmt: Stmt, period: Omit<Asked<'missing'>, 'kind' | 'stmt'>): Lead {
  return [weight, { kind: 'missing', stmt, ...period }];
}

/** A statement, and the values that it has used. */
export function examine(weight: number, execution: Execution, until?: Moment): Lead[] {
  const { condition, kind } = execution.stmt;
  const inputs = condition !== undefined && kind !== 'loop' ? [condition] : inputsOf(execution.stmt);
  return [blame(weight, execution), ...inputs.map((expr) => askValue(0.9 * weight, execution, expr, [], until))];
}

/** An assignment: the statement, its value, the element that it has chosen, and the reason why it ran. */
export function ofWrite(
  execution: Execution,
  { value, target }: Write,
  path: Path,
  { until, control }: { until?: Moment; control: number },
): Lead[] {
  const isWhole = value?.kind === 'composite' || isOperation(value, '&');
  const indices = [
    ...accessOf(target).indices,
    ...(execution.stmt.kind === 'loop' ? [execution.stmt.condition ?? []].flat() : []),
  ];
  return [
    blame(isWhole && path.length > 0 ? 0.3 : 1, execution),
    ...(value === undefined ? [] : [askValue(0.92, execution, value, path, until)]),
    ...indices.map((expr) => askValue(0.6, execution, expr)),
    askWhyRan(control, execution),
  ];
}
