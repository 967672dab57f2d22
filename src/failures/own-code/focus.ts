import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, isCondition } from './code-of-run.ts';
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
  /** The method of Raft, in lower case, that has done too little. */
  method?: string;
  /** True if the step has acted on a message that it should have refused or ignored. */
  isUnchecked?: true;
}

/** The executions in some steps that a focus names; none if it names nothing that ran, or nearly ran in the last step. */
export function executionsOf(code: CodeOfRun, steps: readonly RecordedStep[], focus: Focus): Use[] {
  const { site, field, effect, method } = focus;
  const last = steps.at(-1);
  if (last === undefined || (site ?? field ?? effect ?? method) === undefined) return [];
  const until = { step: last, position: Number.POSITIVE_INFINITY };
  const all = steps.flatMap((step) =>
    code.ranIn(step).map((_, position): Use => ({ ...code.executionAt(step, position), until })),
  );
  const write = code.statementAt(site ?? -1);
  const written = all.findLast(({ statement }) => statement === write);
  if (written !== undefined) return [written];
  const isInside = ({ statement }: Use) =>
    isOfRaft(statement) && code.functionNameOf(statement).toLowerCase() === method;
  const inside = all.filter(isInside);
  if (inside.length > 0) return [inside.findLast(isCondition) ?? inside[0]!];
  const fillings = field === undefined ? [] : fillingsOf(code, all, field);
  // Raft's messages and state have fields of the same names as those of a service.
  const own = fillings.filter(({ statement }) => !isOfRaft(statement));
  if (fillings.length > 0) return own.length > 0 ? own.slice(-1) : fillings.slice(0, 1);
  const found = mainOf(
    code,
    all.filter(({ statement }) => effect?.test(code.textOf(statement))),
  );
  const writes = write ? [write] : code.code.statements.filter((each) => field && assigns(code, each, field));
  return [found ?? obstacleIn(code, last, writes) ?? []].flat();
}

/** Of several statements with an effect, a service's last one. In Raft it is the last one of the first goroutine that has any. */
function mainOf(code: CodeOfRun, effects: readonly Use[]): Use | undefined {
  const begun = effects.filter((each) => !isResumed(code, each));
  const own = begun.filter(({ turn }) => turn === begun[0]?.turn);
  // The result of a call is that of its outermost function.
  const isCall = own[0]?.step.call !== undefined && own[0].step.returns !== undefined;
  if (isCall) return own.findLast(({ depth }) => own.every((other) => other.depth >= depth));
  return effects.findLast(({ statement }) => !isOfRaft(statement)) ?? own.at(-1) ?? effects.at(-1);
}

/** Is it the call whose end has set off its step? */
function isResumed(code: CodeOfRun, { step, statement, turn }: Use): boolean {
  return step.told === 'reply' && turn === 0 && statement === code.ranIn(step)[0]?.statement;
}

function fillingsOf(code: CodeOfRun, executions: readonly Use[], field: string): Use[] {
  const fillings = executions.flatMap((each): Use | [] => {
    // A pattern of TypeScript looks like a literal.
    if (/^(const|let) \{/.test(code.textOf(each.statement))) return [];
    const filling = narrowed(code, each, field);
    return filling.text !== undefined ? filling : assigns(code, each.statement, field) ? each : [];
  });
  // A server and its message may both have the field.
  const isOfServer = ({ statement }: Use) =>
    code.assignmentsOf(statement).some(({ base }) => base === code.receiverOf(statement));
  return fillings.every(isOfServer) ? fillings : fillings.filter((each) => !isOfServer(each));
}

function assigns(code: CodeOfRun, statement: Statement, field: string): boolean {
  return code.assignmentsOf(statement).some(({ fields }: Name) => fields.at(-1)?.toLowerCase() === field.toLowerCase());
}
