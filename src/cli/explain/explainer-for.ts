import type { TestRunnerOptions } from '../../execution/test-runner.ts';
import { Explainer } from '../../failures/explain/explainer.ts';
import { storyTopic } from './format-explanation.ts';

/** An explainer that also keeps what `labs explain` will show, unless the user has turned the cache off. */
export function explainerFor(
  runs: TestRunnerOptions,
  options: { cache?: boolean; cachedResults?: boolean },
): Explainer {
  const keeps = options.cache !== false && options.cachedResults !== false && process.env.LABS_NO_CACHE === undefined;
  return new Explainer({
    ...runs,
    keeps,
    async onExplained(subject, full, kept) {
      if (!keeps) return;
      const { storyOf } = await import('./story-of.ts');
      kept.set(subject, storyTopic(), storyOf(subject.failure, full, { folder: runs.submission.folder }));
    },
  });
}
