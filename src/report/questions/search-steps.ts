import { remembered } from '../../base/remembered.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { describeStep } from '../../failures/record/describe-step.ts';
import { showPath, showValue } from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { messageText } from './rpc-rows.ts';
import { hasWords, searchable, wordsIn } from './words.ts';
import { changesIn } from './writes.ts';

/** Makes a search through the steps' captions, prints, whole messages and changes. `FILE:LINE` finds the steps that ran it. */
export function stepSearch(
  run: RecordedRun,
  code: CodeOfRun | undefined,
): (search: string) => (step: RecordedStep) => boolean {
  const captionOf = remembered((step: RecordedStep) => {
    const { text, label } = describeStep(run, step);
    return searchable([run.name(step.node), text, label, ...(step.prints ?? []).map((print) => print.text)].join(' '));
  });
  const contentsOf = remembered((step: RecordedStep) => {
    const places = [step.message ?? -1, ...(step.sends ?? []), ...(step.replies ?? [])];
    return [
      ...places.flatMap((place) => run.record.messages[place] ?? []).map((message) => messageText(run, message)),
      ...changesIn(step).map(
        ([path, value]) => `${showPath(path)} ${showValue(value ?? 'removed', Number.POSITIVE_INFINITY)}`,
      ),
    ].map(searchable);
  });
  return (search) => {
    const [, name, line] = /^(\S+):(\d+)$/.exec(search.trim()) ?? [];
    const files = Object.keys(code?.code.sources ?? {}).filter((file) => `/${file}`.endsWith(`/${name}`));
    const ran = new Set(files.flatMap((file) => code?.stepsAt(file, Number(line)) ?? []));
    const phrase = searchable(search);
    const words = wordsIn(search);
    // Each word of a value such as `x 1 2 y` is in most messages, so a value that the run has is searched as a whole.
    const hasPhrase = hasWords([phrase.trim()]);
    const isPhrase = words.length > 1 && run.record.steps.some((step) => contentsOf(step).some(hasPhrase));
    const matches = isPhrase ? hasPhrase : hasWords(words);
    return (step) => ran.has(step) || captionOf(step).includes(phrase) || contentsOf(step).some(matches);
  };
}
