import { known } from '../../base/assert.ts';
import { isHandouts } from '../source/is-handouts.ts';
import { exprsOf, type Stmt } from '../source/syntax.ts';
import { whyMissing, whyReached } from './control-dependences.ts';
import { whyValue } from './data-dependences.ts';
import { type Blamed, likelihoodOf } from './likelihood.ts';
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
