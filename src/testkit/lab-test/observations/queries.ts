// What the verifiers ask about a recorded run.

import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedStep } from '../observed-run/run-record.ts';
import type { NodeName } from './kind.ts';

/** A record has its times to the microsecond. */
export const ROUNDING_MS = 0.01;

const KEPT_CHARS = 200;

/** The beginning of a text of the submission, which may be of any length. */
export function cut(text: string): string {
  return text.length > KEPT_CHARS ? `${text.slice(0, KEPT_CHARS)}…` : text;
}

/** Compares two texts as far as neither has been cut, by {@link cut} or by the record. */
export function isSameText(a: string, b: string): boolean {
  const begins = (short: string, long: string) => short.endsWith('…') && long.startsWith(short.slice(0, -1));
  return a === b || begins(a, b) || begins(b, a);
}

/** Several nodes may have one name, one after the other. */
export function idsOf({ record }: RecordedRun, name: NodeName): number[] {
  return record.nodes.flatMap((node, id) => (node.name === name ? id : []));
}

export function stepsOf(run: RecordedRun, name: NodeName): RecordedStep[] {
  const ids = idsOf(run, name);
  return run.record.steps.filter(({ node }) => ids.includes(node));
}

/** A call that the test has made of a node's own methods. Its arguments and its result are JSON. */
export interface Call {
  node: number;
  method: string;
  args: string;
  called: RecordedStep;
  /** Both are undefined if it has not returned. */
  returned: RecordedStep | undefined;
  result: string | undefined;
}

/** The calls of one node, or else of all, in their order. */
export function callsOf(run: RecordedRun, name?: NodeName): Call[] {
  const { texts, steps: all } = run.record;
  const steps = name === undefined ? all : stepsOf(run, name);
  const ends = new Map(
    steps.flatMap((step) => (step.returns ?? []).map(({ calledAt, value }) => [calledAt, { step, value }] as const)),
  );
  return steps.flatMap((called) => {
    const { call, event, node } = called;
    if (call === undefined) return [];
    const end = ends.get(event);
    const result = end && texts[end.value];
    return { node, method: call.method, args: texts[call.args] ?? '', called, returned: end?.step, result };
  });
}
