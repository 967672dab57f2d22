import { log, power } from '../../base/portable-math.ts';
import { isFirstBoot } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { exprsOf, isOperation } from '../source/syntax.ts';
import type { Asked, Question } from './question.ts';
import type { Sources } from './sources.ts';

/** A line at which leads have ended. */
export interface Blamed {
  /** The heaviest of them, and the question that has led to it. */
  blame: Asked<'blame'>;
  weight: number;
  by: Question | undefined;
  /** The weight of all of them. */
  sum: number;
}

/**
 * The factor by which each trait makes a line likelier than others that leads of the same weight end at. They come from a
 * conditional logit model with an L2 penalty, which picks the faulty line among the 60 lines with the most weight. It was fitted
 * to planted bugs, public solutions with one small change, and bugs that students fixed, which count twice. The questions' shares
 * of weight and the factors `forwards` and `hasLogic` were chosen without fitting.
 */
const FACTORS = {
  /** A condition for which the compiler has made no code. */
  isConstant: 2.1,
  /** The slice has found something missing there. */
  hasFinding: 1.5,
  compares: 1.35,
  hasLogic: 1.15,
  computes: 1.1,
  keepsFromRunning: 1.07,
  sends: 0.8,
  assignsLocal: 0.8,
  isInFirstStart: 0.8,
  isCase: 0.75,
  locks: 0.75,
  /** Not fitted: it only passes on a value that another function of the student's has made. */
  forwards: 0.7,
  // These grow with the logarithm of a number.
  size: 1.17,
  leads: 1.06,
  /** A line that has run in many earlier steps, or has many callers, has mostly done well. */
  earlierRuns: 0.93,
  callSites: 0.83,
};

type Traits = Record<keyof typeof FACTORS, number | boolean>;

export function likelihoodOf(sources: Sources, blamed: Blamed): number {
  const traits = traitsOf(sources, blamed);
  const names = Object.keys(FACTORS) as (keyof Traits)[];
  return names.reduce((product, name) => product * power(FACTORS[name], Number(traits[name])), blamed.weight);
}

function traitsOf(sources: Sources, { blame: { execution, line, note, isProved }, weight, sum, by }: Blamed): Traits {
  const { trace } = sources;
  const { stmt, step } = execution;
  const exprs = exprsOf(stmt).filter((each) => line === undefined || each.line === line || stmt.line === stmt.lastLine);
  const has = (...operators: string[]) => exprs.some((each) => isOperation(each, ...operators));
  const effects = trace.program.effectsOf(stmt);
  const isCall = !note && trace.program.calledBy(stmt).length > 0;
  const addsValue = exprs.some(({ kind, text }) => kind === 'operation' || kind === 'composite' || /^\d/.test(text));
  return {
    isConstant: stmt.kind === 'if' && trace.isSilent(stmt),
    hasFinding: note !== undefined && !isProved,
    compares: has('<', '<=', '>', '>='),
    hasLogic: has('&&', '||'),
    computes: has('+', '-', '*', '/', '%', '[:]', '++', '+=', '-='),
    keepsFromRunning: by?.kind === 'missing',
    sends: effects.includes('send'),
    assignsLocal: stmt.assignments.some(({ target }) => target.kind === 'name'),
    isInFirstStart: isFirstBoot(step),
    isCase: ['case', 'switch', 'select'].includes(stmt.kind),
    locks: effects.includes('lock') || effects.includes('unlock'),
    forwards: by?.kind !== 'reach' && isCall && !addsValue,
    size: log(1 + exprs.length),
    leads: log(sum / weight),
    earlierRuns: log(1 + trace.runsBefore(execution)),
    callSites: log(1 + trace.program.callSitesOf(stmt.func).length),
  };
}
