import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { asList, field, operationIn } from './describe-step.ts';

/** The key that a step is about: of the operation that was called or returned, or of the message that arrived. */
export function keyOf(run: RecordedRun, step: RecordedStep): string | undefined {
  const called = step.call ?? run.step(step.returns?.[0]?.calledAt)?.call;
  const candidates: (Json | undefined)[] = [
    run.isClient(step.node) ? asList(run.value(called?.args))[0] : undefined,
    field(run.value(run.messageOf(step)?.args), 'key'),
    operationIn(run.value(step.applies?.at(-1)?.command))?.args[0],
  ];
  return candidates.find((key) => typeof key === 'string');
}
