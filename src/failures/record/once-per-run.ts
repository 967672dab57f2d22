import type { RecordedRun } from './recorded-run.ts';

/** A question about a run whose answer is kept as long as the run is. */
export function oncePerRun<Answer extends object>(ask: (run: RecordedRun) => Answer): (run: RecordedRun) => Answer {
  const answers = new WeakMap<RecordedRun, Answer>();
  return (run) => {
    const answer = answers.get(run) ?? ask(run);
    answers.set(run, answer);
    return answer;
  };
}
