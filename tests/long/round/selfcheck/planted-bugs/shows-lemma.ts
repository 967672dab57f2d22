import type { FullExplanation } from '../../../../../src/failures/explain/explain-run.ts';
import { failedJobOf } from '../../../../../src/labs/mapreduce/lemmas/failed-job.ts';
import { DAMAGE_SEARCHES } from '../../../../../src/testkit/raft/lemmas/safety/state.ts';
import { declaredLemmas } from './shown-lemmas.ts';

/** Tells whether an explanation accuses a step that a lemma has found, and for the same reason. */
export async function showsLemma({ explanation, question, code }: FullExplanation, name: string): Promise<boolean> {
  const { run, keyEvents, inquiry } = explanation;
  const { [name]: lemma } = await import(declaredLemmas().get(name));
  const facts = { run, question, code };
  const found = DAMAGE_SEARCHES.includes(lemma)
    ? [...lemma(run)].flatMap((damage) => damage.keyEvents)
    : (lemma(inquiry?.trail ?? failedJobOf(facts) ?? facts) ?? []);
  const isAccused = ({ role, isCause }) => role === 'mistake' || isCause;
  return found
    .filter(isAccused)
    .some(({ event, rule }) => keyEvents.some((each) => isAccused(each) && each.event === event && each.rule === rule));
}
