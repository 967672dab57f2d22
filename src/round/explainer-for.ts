import { Explainer } from '../failures/root-cause/explainer.ts';
import type { KeptExplanations } from '../failures/root-cause/kept-explanations.ts';
import { storyTopic } from '../report/explanation/format-explanation.ts';
import type { TestRunnerOptions } from '../runner/execution/test-runner.ts';

/** An explainer that also keeps what `labs explain` will show, unless the cache is off. */
export function explainerFor(runs: TestRunnerOptions, kept: KeptExplanations): Explainer {
  return new Explainer({
    ...runs,
    kept,
    async onExplained(subject, full) {
      if (!kept.isStored) return;
      const { storyOf } = await import('../report/explanation/story-of.ts');
      kept.set(subject, storyTopic(), storyOf(subject.failure, full, runs.submission));
    },
  });
}
