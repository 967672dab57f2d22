import { CellRunner, type CellRunnerOptions } from '../../execution/cell-runner.ts';
import type { CellResult } from '../../execution/run-cells.ts';
import type { RunRecord } from '../../labs/lab-test/observed-run/run-record.ts';
import { type FailureValues, hasOwnPlace } from '../../labs/lab-test/test-run.ts';
import type { StackMap } from '../../submission/stack-map.ts';

/**
 * Adds to each violated safety property the place in the submission's code from which the violating effect comes. For this, the
 * first failing run of each test runs again, as with `labs explain`. Liveness properties have no such place, and neither have
 * violations of which nobody knows the event.
 */
export async function locateViolations(
  results: readonly CellResult[],
  options: CellRunnerOptions,
): Promise<CellResult[]> {
  const { submission } = options;
  const runner = new CellRunner(options);
  const seen = new Set<string>();
  const located: CellResult[] = [];
  try {
    for (const result of results) {
      const { cell, run } = result;
      const isWanted = run.failure?.kind === 'safety' && !hasOwnPlace(run.failure) && !seen.has(cell.test.id);
      if (!isWanted || run.failure === null) {
        located.push(result);
        continue;
      }
      seen.add(cell.test.id);
      const { record } = (await runner.run(cell, 'record')).observations;
      const frames =
        record === undefined ? [] : violatingFrames(record, run.failure, submission.sourceMap(cell.test.entry.name));
      located.push({ cell, run: { ...run, failure: { ...run.failure, stack: frames.join('\n') } } });
    }
  } finally {
    runner.close();
  }
  return located;
}

/** The frames of the mistake, or else of the event at which the failure was noticed, if its node is in the evidence. */
function violatingFrames(
  { steps, stacks }: RunRecord,
  { event, evidence }: FailureValues,
  map: StackMap,
): readonly string[] {
  const mistake = evidence.find(({ role }) => role === 'mistake')?.event;
  const step = steps.find((candidate) => candidate.event === (mistake ?? event));
  const [place] = step?.places ?? [];
  const isNamed = evidence.some(({ node }) => node === step?.node);
  if (place === undefined || (mistake === undefined && !isNamed)) return [];
  const framesOf = (stack: string) => map.mapStack(stack).frames;
  return withoutHelpers(framesOf(stacks[place.stack] ?? ''), stacks.map(framesOf));
}

/** Removes innermost frames that have several callers: they belong to a general function that saves or sends. */
function withoutHelpers(frames: readonly string[], stacks: readonly (readonly string[])[]): readonly string[] {
  const [innermost, caller] = frames;
  const isHelper = stacks.some((stack) => {
    const at = stack.indexOf(innermost as string);
    return at >= 0 && stack[at + 1] !== caller;
  });
  return isHelper && caller !== undefined ? withoutHelpers(frames.slice(1), stacks) : frames;
}
