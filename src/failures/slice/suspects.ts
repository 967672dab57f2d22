import { known } from '../../base/assert.ts';
import { log, power } from '../../base/portable-math.ts';
import { isFirstBoot } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { exprsOf, isOperation, type Stmt } from '../source/syntax.ts';
import { whyMissing, whyReached } from './control-dependences.ts';
import { whyValue } from './data-dependences.ts';
import { whyMessage } from './messages.ts';
import type { Asked, Lead, Question } from './question.ts';
import type { Sources } from './sources.ts';
import type { Suspect } from './suspect.ts';
import { whyVariable } from './variables.ts';

const TEXT_CHARS_MAX = 200;

type Blame = Asked<'blame'>;

const QUESTIONS_MAX = 400;
/** A lead with a smaller share of the suspicion is dropped. */
const WEIGHT_MIN = 0.04;
/** At most this many of the lines with the heaviest leads are looked at closely. */
const CANDIDATES_MAX = 60;

/**
 * The statements at which some leads end, the likeliest first.
 *
 * @param shareOf the part of its suspicion that a statement keeps.
 */
export function findSuspects(
  sources: Sources,
  leads: readonly Lead[],
  { most, shareOf = () => 1 }: { most: number; shareOf?: (stmt: Stmt) => number },
): Suspect[] {
  return follow(sources, leads, shareOf)
    .filter(({ blame }) => !isHandouts(blame.execution.stmt.func))
    .map((blamed) => ({ blamed, likelihood: likelihoodOf(sources, blamed) }))
    .sort((a, b) => b.likelihood - a.likelihood)
    .slice(0, most)
    .map(({ blamed: { blame, by } }) => ({
      ...describeSuspect(sources, blame),
      ...(by?.kind === 'variable' && { variable: by.path }),
    }));
}

/** Follows leads through the run, the heaviest first. */
function follow(sources: Sources, leads: readonly Lead[], shareOf: (stmt: Stmt) => number): Blamed[] {
  const waiting = leads.map(([weight, question]) => ({ weight, question, by: undefined as Blamed['by'] }));
  const asked = new Set<string>();
  const lines = new Map<string, Blamed>();
  while (waiting.length > 0 && asked.size < QUESTIONS_MAX) {
    const place = waiting.reduce((best, { weight }, at) => (weight > waiting[best]!.weight ? at : best), 0);
    const { weight, question, by } = known(waiting.splice(place, 1)[0], 'lead');
    if (question.kind === 'blame') {
      const { stmt } = question.execution;
      if (question.note === undefined && decidesNothing(sources, question.execution)) continue;
      const key = `${stmt.func.file}:${question.line ?? stmt.line}`;
      const share = (question.isProved ? Math.sqrt(weight) : weight) * shareOf(stmt);
      const before = lines.get(key);
      const best = before !== undefined && before.weight >= share ? before : { blame: question, weight: share, by };
      lines.set(key, { ...best, sum: (before?.sum ?? 0) + share });
    } else if (!asked.has(keyOf(question))) {
      asked.add(keyOf(question));
      for (const [share, next] of answer(sources, question))
        if (share * weight >= WEIGHT_MIN) waiting.push({ weight: share * weight, question: next, by: question });
    }
  }
  return [...lines.values()].sort((a, b) => b.weight - a.weight).slice(0, CANDIDATES_MAX);
}

/** An endless loop, and an assertion that has held, are on the way to every statement after them. */
function decidesNothing({ trace }: Sources, { stmt, outcome }: Blame['execution']): boolean {
  const ends = (each: Stmt) => each.text.startsWith('throw') || trace.program.does(each, 'exit');
  if (stmt.kind === 'loop') return stmt.assignments.length === 0 && (stmt.condition?.text ?? 'true') === 'true';
  return stmt.kind === 'if' && outcome === false && stmt.children.length === 1 && stmt.children.every(ends);
}

function answer(sources: Sources, question: Exclude<Question, Blame>): Lead[] {
  switch (question.kind) {
    case 'value':
      return whyValue(sources, question);
    case 'variable':
      return whyVariable(sources, question);
    case 'message':
      return whyMessage(sources, question);
    case 'reach':
      return whyReached(sources, question);
    case 'missing':
      return whyMissing(sources, question);
  }
}

/** A question is asked once on each node, except where its answer depends on a caller or on the time. */
function keyOf(question: Exclude<Question, Blame>): string {
  const placeOf = ({ func, at }: Stmt) => `${func.file}:${at}`;
  const { kind } = question;
  if (kind === 'message') return `${question.side} ${question.message.sent} ${question.path.join('')}`;
  if (kind === 'variable') return `${question.moment.step.event} ${question.path.join('')}`;
  if (kind === 'missing') return `${question.until.step.node} ${placeOf(question.stmt)}`;
  const { step, stmt, caller } = question.execution;
  const part = kind === 'value' ? `${question.expr.at} ${question.expr.text} ${question.path.join('')}` : '';
  return `${kind} ${step.node} ${placeOf(stmt)} ${caller?.execution.stmt.at} ${part}`;
}

function describeSuspect(
  sources: Sources,
  { execution, line = execution.stmt.line, note, isProved }: Asked<'blame'>,
): Suspect {
  const { code } = sources.trace;
  const { stmt, step } = execution;
  const { file } = stmt.func;
  const isPart = line !== stmt.line || stmt.lastLine === line;
  const rest = stmt.text
    .split('\n')
    .slice(1)
    .map((each) => each.replace(/(^|\s)\/\/.*/, '').trim());
  const isLong = !isPart && !exprsOf(stmt).some(({ kind }) => kind === 'function');
  const text = [code.textOf({ file, line }) || stmt.text, ...(isLong ? rest : [])].join(' ');
  const { outcome } = execution;
  return {
    file,
    line,
    text: text.length > TEXT_CHARS_MAX ? `${text.slice(0, TEXT_CHARS_MAX)}…` : text,
    event: step.event,
    isProved,
    ...(note === undefined
      ? typeof outcome === 'boolean' && line === stmt.line && { note: outcome ? 'yes' : 'no' }
      : { note }),
  };
}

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

function likelihoodOf(sources: Sources, blamed: Blamed): number {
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
