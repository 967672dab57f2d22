import { uniqueBy } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { raftGroups } from '../record/raft-calls.ts';
import { attemptsOf } from '../record/requests.ts';
import { type Trail, trailOf } from '../trail/trail.ts';
import type { KeyEvent, Obligation, ToldFailure } from './obligation.ts';
import { allLemmas } from './proofs.ts';
import { DAMAGE_SEARCHES } from './raft/state.ts';
import { modelsOf, tell } from './raft/suspicions.ts';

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
  const { raft, service, job } = allLemmas();
  const event = run.record.steps.at(-1)?.event ?? 0;
  const failure: ToldFailure = { kind: 'safety', property: '', event, evidence: [] };
  const accusations = (by: string, found: readonly KeyEvent[] = []) =>
    found.flatMap(({ role, text }) => (role === 'mistake' ? { by, text } : []));
  const tried = (lemmas: readonly [Obligation<Trail>, string][], trail: Trail) =>
    lemmas.flatMap(([lemma, property]) =>
      accusations(lemma.name, lemma({ ...trail, failure: { ...trail.failure, property } })),
    );
  const ofRaft = () => [
    ...tried(raft, { run, code, failure } as Trail),
    ...DAMAGE_SEARCHES.flatMap((search) =>
      [...search(run)].flatMap(({ keyEvents }) => accusations(search.name, keyEvents)),
    ),
    ...modelsOf(run)
      .flatMap(({ suspicions }) => suspicions.filter(({ isSure }) => isSure))
      .flatMap((suspicion) => accusations(suspicion.rule, tell(run, suspicion))),
  ];
  const ofOperations = attemptsOf(run)
    .flatMap(({ node, end }) => (end === undefined ? [] : { event: end, node, role: 'consequence' as const, text: '' }))
    .slice(-OPERATIONS_MAX)
    .map((each) => ({ ...failure, evidence: [each] }));
  const keys = run.record.steps.flatMap(({ observes = [] }) =>
    observes.filter(({ topic }) => topic === 'reduce-begin'),
  );
  const ofKeys = [...keys.slice(0, 1), ...keys.slice(-1)].map(({ value }) => ({
    ...failure,
    subject: String(run.value(value)),
  }));
  const trails = [failure, ...ofOperations, ...ofKeys].flatMap((each) => trailOf(run, each, code) ?? []);
  return uniqueBy(
    [
      ...(raftGroups(run).length > 0 ? ofRaft() : []),
      ...trails.flatMap((trail) => tried(trail.isJob ? job : service, trail)),
    ],
    ({ by }) => by,
  );
}
