import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, type Execution, isCondition } from './code-of-run.ts';
import type { Statement } from './own-code.ts';

/** Callers are followed so far. */
export const DISTANCE_MAX = 4;
/** Of the statements that may have an effect, so many are looked at. */
export const TARGETS_MAX = 12;

/**
 * The condition that has kept some statements from running in a step: the last one on the way to them, in their function or in
 * the nearest one that calls it. Undefined if the step has not come near them.
 */
export function obstacleIn(code: CodeOfRun, step: RecordedStep, targets: readonly Statement[]): Execution | undefined {
  const ran = code.ranIn(step);
  let level = targets.slice(0, TARGETS_MAX);
  for (let distance = 0; distance <= DISTANCE_MAX && level.length > 0; distance++) {
    const skipped = level.filter((target) => !ran.some(({ statement }) => statement === target));
    const position = ran.findLastIndex(
      (each) => isCondition(each) && skipped.some((target) => leadsTo(code, each.statement, target)),
    );
    if (position >= 0) return code.executionAt(step, position);
    level = [...new Set(skipped.flatMap((target) => callersOf(code, target)))].slice(0, TARGETS_MAX);
  }
  return undefined;
}

/** Is a condition above the target in its function, and not inside another branch of the same `if` or `switch`? */
export function leadsTo(code: CodeOfRun, condition: Statement, target: Statement): boolean {
  if (condition.function !== target.function || condition.line > target.line) return false;
  const lines = code.linesOf(target.file);
  const indentOf = (text = '') => text.search(/\S/);
  const outer = Math.min(indentOf(lines[condition.line - 1]), indentOf(lines[target.line - 1]));
  const isOtherBranch = (text: string) => indentOf(text) < outer && /^\s*(\} ?else|case |default:)/.test(text);
  return !lines.slice(condition.line, target.line).some(isOtherBranch);
}

/** The statements that call the target's function, or that create it if it has no name. */
export function callersOf(code: CodeOfRun, target: Statement): Statement[] {
  const { statements, functions } = code.code;
  const { firstLine = 0 } = functions[target.function] ?? {};
  const name = code.functionNameOf(target);
  const others = statements.filter((each) => each.function !== target.function);
  if (name !== '') {
    const call = new RegExp(`\\b${name}\\(`);
    return others.filter((each) => call.test(code.textOf(each)));
  }
  const isAround = ({ file, line, function: other }: Statement) =>
    file === target.file && line <= firstLine && (functions[other]?.lastLine ?? 0) >= target.line;
  return others
    .filter(isAround)
    .sort((a, b) => b.line - a.line)
    .slice(0, 1);
}
