import { raisedAt } from '../../testkit/lab-test/user-scenario.ts';
import type { Facts } from '../obligations/obligation.ts';
import { resultStory } from './result-story.ts';
import { stateStory } from './state-story.ts';
import type { Story } from './story.ts';

/** The story of a result that a model does not allow, or of a failed assertion. Undefined for any other failure. */
export function storyOf({ run, question, code }: Facts): Story | undefined {
  const { observation, evidence, kind } = question;
  const checked = evidence.at(-1);
  if (observation?.kind === 'illegal-result')
    return resultStory(run, code, observation, checked, observation.allowed.length > 0 ? 'wrong' : 'early');
  if (observation?.kind === 'diverged-reads') return resultStory(run, code, observation, checked, 'diverged');
  if (observation?.kind === 'anomaly')
    return observation.last && resultStory(run, code, observation.last, checked, 'anomalous');
  return checked && kind === 'wrong-value' && raisedAt(question) ? stateStory(run, code, checked) : undefined;
}
