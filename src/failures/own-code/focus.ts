import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import type { CodeOfRun } from './code-of-run.ts';
import { narrowed, type Use } from './dependences.ts';
import { obstacleIn } from './obstacles.ts';
import { isOfRaft, type Statement } from './own-code.ts';
import type { Name } from './syntax.ts';

/**
 * The part of a step that is known to be wrong: the site of a write, a field of a variable or of a message, or a call. A write that
 * the step has left out stands for the condition that kept it from running.
 */
export interface Focus {
  site?: number;
  field?: string;
  /** Matches the statement that has had the wrong effect. */
  effect?: RegExp;
  /** True if the step has acted on a message that it should have refused or ignored. */
  isUnchecked?: true;
}

/** The executions in some steps that a focus names; none if it names nothing that ran, or nearly ran in the last step. */
export function executionsOf(code: CodeOfRun, steps: readonly RecordedStep[], { site, field, effect }: Focus): Use[] {
  const last = steps.at(-1);
  if (last === undefined || (site === undefined && field === undefined && effect === undefined)) return [];
  const until = { step: last, position: Number.POSITIVE_INFINITY };
  const all = steps.flatMap((step) =>
    code.ranIn(step).map((_, position): Use => ({ ...code.executionAt(step, position), until })),
  );
  const write = code.statementAt(site ?? -1);
  const written = all.findLast(({ statement }) => statement === write);
  if (written !== undefined) return [written];
  const fillings = field === undefined ? [] : fillingsOf(code, all, field);
  // Raft's messages and state have fields of the same names as those of a service.
  const own = fillings.filter(({ statement }) => !isOfRaft(statement));
  if (fillings.length > 0) return own.length > 0 ? own.slice(-1) : fillings.slice(0, 1);
  const effects = all.filter(({ statement }) => effect?.test(code.textOf(statement)));
  // The goroutines that a call of the test wakes have effects of their own.
  const found =
    effects.findLast(({ step, turn }) => step.call !== undefined && step.returns !== undefined && turn === 0) ??
    effects.findLast(({ statement }) => !isOfRaft(statement)) ??
    effects.at(-1);
  const writes = write ? [write] : code.code.statements.filter((each) => field && assigns(code, each, field));
  return [found ?? obstacleIn(code, last, writes) ?? []].flat();
}

function fillingsOf(code: CodeOfRun, executions: readonly Use[], field: string): Use[] {
  return executions.flatMap((each): Use | [] => {
    const filling = narrowed(code, each, field);
    return filling.text !== undefined ? filling : assigns(code, each.statement, field) ? each : [];
  });
}

function assigns(code: CodeOfRun, statement: Statement, field: string): boolean {
  return code.assignmentsOf(statement).some(({ fields }: Name) => fields.at(-1)?.toLowerCase() === field.toLowerCase());
}
