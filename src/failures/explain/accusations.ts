import { uniqueBy } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ToldFailure } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { attemptsOf } from '../record/requests.ts';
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
  const failure: ToldFailure = { kind: 'safety', property: '', event, evidence: [] };
  const ofOperations = attemptsOf(run)
    .flatMap(({ node, end }) => (end === undefined ? [] : { event: end, node, role: 'consequence' as const, text: '' }))
    .slice(-OPERATIONS_MAX)
    .map((each) => ({ ...failure, evidence: [each] }));
  const trials = [
    ...PROTOCOL.tryAll({ run, code, failure }),
    ...[failure, ...ofOperations].flatMap((each) => inquiryInto({ run, code, failure: each })?.tryAll() ?? []),
  ];
  return uniqueBy(
    trials.flatMap(({ by, found = [] }) => found.flatMap(({ role, text }) => (role === 'mistake' ? { by, text } : []))),
    ({ by }) => by,
  );
}
