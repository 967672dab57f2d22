import { uniqueBy } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { keyEventOf } from '../obligations/key-event.ts';
import type { Question } from '../obligations/question.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { attemptsOf } from '../record/requests.ts';
import { sentenceOf } from '../record/row.ts';
import { inquiryInto, PROTOCOL } from './lab-lemmas.ts';

/** A step that a rule would mark as the mistake. */
export interface Accusation {
  /** The name of the rule's function. */
  by: string;
  text: string;
}

/** So many of a service's last operations are each taken for the one that has failed. */
const OPERATIONS_MAX = 3;

/**
 * Tries every rule of blame on a run, as if it had failed at its end. On a run of correct code there must be no answer: a rule
 * that gives one would accuse the same step whenever something else fails.
 */
export function accusationsIn(run: RecordedRun, code: ParsedCode): Accusation[] {
  const event = run.record.steps.at(-1)?.event ?? 0;
  const question: Question = { kind: 'wrong-value', property: '', event, stack: '', evidence: [] };
  const ofOperations = attemptsOf(run)
    .flatMap(({ node, end }) => (end === undefined ? [] : keyEventOf({ event: end, node, text: '' }, 'consequence')))
    .slice(-OPERATIONS_MAX)
    .map((each) => ({ ...question, evidence: [each] }));
  const trials = [
    ...PROTOCOL.tryAll({ run, code, question }),
    ...[question, ...ofOperations].flatMap((each) => inquiryInto({ run, code, question: each })?.tryAll() ?? []),
  ];
  return uniqueBy(
    trials.flatMap(({ by, found = [] }) =>
      found.flatMap((each) => (each.role === 'mistake' ? { by, text: sentenceOf(run, each) } : [])),
    ),
    ({ by }) => by,
  );
}
