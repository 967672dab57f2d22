import type { RecordedStep, RunRecord, TextId } from '../../lab-test/observed-run/run-record.ts';

/** The tester's call of a client's method. */
export interface ClientOperation {
  called: RecordedStep;
  method: string;
  args: TextId;
  /** Both are undefined if it has not returned within the record. */
  returned: RecordedStep | undefined;
  result: TextId | undefined;
}

/** In the order of their calls. */
export function clientOperations({ nodes, steps }: RunRecord): ClientOperation[] {
  const ends = new Map(
    steps.flatMap((step) => (step.returns ?? []).map(({ calledAt, value }) => [calledAt, { step, value }] as const)),
  );
  return steps.flatMap((called) => {
    if (called.call === undefined || nodes[called.node]?.kind !== 'client') return [];
    const end = ends.get(called.event);
    return { called, ...called.call, returned: end?.step, result: end?.value };
  });
}
