import { exprsOf, isOperation, operandsOf } from '../source/syntax.ts';
import { evaluate } from './evaluate.ts';
import type { Asked, Question } from './question.ts';
import type { Sources } from './sources.ts';

/** A line at which leads have ended. */
export interface Blamed {
  /** The heaviest of them, and the question that has led to it. */
  blame: Asked<'blame'>;
  weight: number;
  by: Question['kind'] | 'criterion';
  /** The weight of all of them. */
  sum: number;
}

const ORDERS = ['<', '<=', '>', '>='];

export const FACTORS: Record<string, number> = {};

export function likelihoodOf(sources: Sources, blamed: Blamed): number {
  const traits = traitsOf(sources, blamed);
  (globalThis as any).FIT?.(blamed, traits);
  return Object.entries(traits).reduce(
    (product, [name, degree]) => product * (FACTORS[name] ?? 1) ** Number(degree),
    blamed.weight,
  );
}

function traitsOf(
  sources: Sources,
  { blame: { execution, line, note, isProved }, weight, sum, by }: Blamed,
): Record<string, number | boolean> {
  const { trace } = sources;
  const { stmt, step, outcome } = execution;
  const exprs = exprsOf(stmt).filter((each) => line === undefined || each.line === line || stmt.line === stmt.lastLine);
  const has = (...operators: string[]) => exprs.some((each) => isOperation(each, ...operators));
  const hasOperands = (operators: readonly string[], areEqual: boolean) =>
    exprs.some((each) => {
      const [a, b] = isOperation(each, ...operators)
        ? operandsOf(each).map((one) => evaluate(sources, execution, one)?.plain)
        : [];
      return a !== undefined && b !== undefined && (a === b) === areEqual;
    });
  const runs = trace.runsOf(execution);
  const effects = trace.program.effectsOf(stmt);
  return {
    ways: Math.log(sum / weight),
    proved: isProved === true,
    noted: note !== undefined && !isProved,
    [by]: true,
    isIf: stmt.kind === 'if',
    isCase: stmt.kind === 'case' || stmt.kind === 'switch' || stmt.kind === 'select',
    isLoop: stmt.kind === 'loop',
    endless: stmt.kind === 'loop' && stmt.parent === undefined && stmt.assignments.length === 0,
    isReturn: stmt.kind === 'return',
    orders: has(...ORDERS),
    equals: has('==', '!='),
    logic: has('&&', '||'),
    arithmetic: has('+', '-', '*', '/', '%', '[:]', '++', '+=', '-='),
    stores: stmt.assignments.some(({ target }) => target.kind !== 'name'),
    local: stmt.assignments.some(({ target }) => target.kind === 'name'),
    part: line !== undefined && line !== stmt.line,
    effect: effects.some((each) => each !== 'lock' && each !== 'unlock' && each !== 'send' && each !== 'wait'),
    sends: effects.includes('send'),
    locks: effects.includes('lock') || effects.includes('unlock'),
    calls: trace.program.callsIn(stmt).some((call) => trace.program.calleesOf(stmt, call).length > 0),
    constant: stmt.kind === 'if' && trace.isSilent(stmt),
    boundary: hasOperands(ORDERS, true),
    mixed: hasOperands(['&&', '||'], false),
    nil: exprs.some(({ text }) => text === 'nil' || text === 'undefined'),
    passed: stmt.kind === 'if' && outcome === false,
    accessor: stmt.func.stmts.length <= 3 && stmt.func.name !== '',
    sites: Math.log(1 + trace.program.callSitesOf(stmt.func).length),
    boot: step.told === 'boot' && !step.isRestart,
    before: Math.log(1 + runs.before),
    first: runs.before === 0,
    oneSided: stmt.kind === 'if' && runs.otherwise === 0,
    rare: Math.log((1 + runs.otherwise + runs.before) / (1 + runs.before)),
    size: Math.log(1 + exprs.length),
  };
}
