import type { KeyEvent } from '../obligations/key-event.ts';
import { firstBroken, type Proof, stepsOf, tryProofs } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { hasVariables } from '../record/completeness.ts';
import { field, shorten, showOperation } from '../record/describe-step.ts';
import { configsIn } from './configs-in.ts';
import type { History } from './history.ts';
import { historyOfChanges } from './history-of.ts';
import { holdingsOf, VALUE_END_CHARS } from './holdings.ts';
import type { Inquiry, StoreLemmas } from './inquiry.ts';
import { copiesOf, namedReads, READ, type Trail, touchesOfKey } from './trail.ts';

/** Follows the key, the shard or the configuration that has failed in a store. */
export function storeInquiry(trail: Trail, { results, answers, withoutKey }: StoreLemmas): Inquiry {
  const proofs: Record<'results' | 'answers', Proof<Trail>> = {
    results: [results, ...withoutKey],
    answers: [answers, ...withoutKey],
  };
  return {
    trail,
    broken: () => firstBroken(trail.question.kind === 'hang' ? proofs.answers : proofs.results, trail),
    isToldBesideMistake: () => true,
    isOwnFault: (named) => isOwnFault(trail, named),
    touchesOf: () => touchesOfKey(trail),
    historyOf: (code) => historyIn(trail, code),
    tryAll: () => tryProofs(proofs, trail),
  };
}

/** Has the clerk returned what a server replied? Otherwise it has made the result itself. */
export function isPassedOn({ run, operation, answer }: Trail): boolean {
  const result = run.record.texts[operation?.value ?? -1] ?? '';
  const returnsOldValue = operation?.method === 'append' && result.startsWith('"');
  const replied = answer?.err === 'OK' || !answer?.err ? field(run.value(answer?.value), 'value') : answer.err;
  const content = replied ?? (returnsOldValue ? run.value(answer?.value) : undefined);
  const isEmptyWrite = content === '' && !READ.test(operation?.method ?? '') && !returnsOldValue;
  // A read that returns a plain string has no way to pass on an error.
  if (READ.test(operation?.method ?? '') && content === answer?.err && result.startsWith('"')) return false;
  return (
    answer !== undefined && (typeof content !== 'string' || isEmptyWrite || result.includes(JSON.stringify(content)))
  );
}

/**
 * Has the step that a checker accuses gone wrong by itself? A read that reports its server's variable correctly has not, and
 * neither has a step whose state may have been spoiled by a restore or by a move of its shard.
 */
function isOwnFault(trail: Trail, { event, index, client }: KeyEvent): boolean {
  const { run, question, answer, holdings, marks, operation } = trail;
  if (question.kind === 'hang' || operation?.method === 'acquire') return false;
  // A clerk that returns what a server has replied is right.
  if (operation?.end === event && operation.method !== 'release' && isPassedOn(trail)) return false;
  // A retry is rightly in the log twice, and of two reads that disagree, either may be right.
  if (answer?.replied !== event) return index === undefined && client === undefined;
  if (!READ.test(operation?.method ?? '')) {
    // Of a get and a put that contradict each other, either may be wrong.
    return (
      namedReads(trail).length === 0 &&
      marks.length < 2 &&
      !stepsOf(run, answer.to, 0, event).some(({ isRestart, installs }) => isRestart || installs)
    );
  }
  if (!hasVariables(run, answer.to, event)) return false;
  const value = field(run.value(answer.value), 'value');
  const own = holdings.filter(({ step }) => step.node === answer.to && step.event <= event);
  const since = own.findLastIndex(({ step }) => step.event < (answer.arrived ?? 0));
  // An empty answer is wrong if the key has had a value all the time.
  if (value === '') return since >= 0 && own.slice(since).every(({ after = '""' }) => !after.includes('""'));
  const isStored = own
    .slice(Math.max(0, since))
    .some(({ whole = '' }) => whole.includes(String(value).slice(-VALUE_END_CHARS)));
  // Several writes in one step leave only the last value to be seen.
  const isExact = (run.step(event)?.applies?.length ?? 0) <= 1 && /^[\w ]+$/.test(String(value));
  return own.length > 0 && typeof value === 'string' && isExact && !isStored;
}

/** The variables that hold a configuration, or else each copy of the request that has failed. */
function historyIn({ run, question, operation, answer, key }: Trail, code: ParsedCode): History | undefined {
  if (operation === undefined) return undefined;
  const { end = question.event } = operation;
  const list = typeof question.subject === 'number' && answer && configsIn(code.variables.at(answer.to, end));
  const configs = list && holdingsOf(run, code, [[...list, `[${question.subject}]`]]);
  if (configs) return historyOfChanges(code, `configuration ${question.subject}`, configs);
  const subject = key === undefined ? showOperation(run, operation) : `key ${shorten(key)}`;
  return { subject, rows: copiesOf(run, operation) };
}
