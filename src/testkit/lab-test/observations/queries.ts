import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedStep, RunRecord } from '../observed-run/run-record.ts';
import type { NodeName } from './kind.ts';

// The questions that verifiers ask about a recorded run.

/** A record has its times to the microsecond. */
export const ROUNDING_MS = 0.01;

const KEPT_CHARS = 200;

/** The beginning of a text of the submission, which may be of any length. */
export function cut(text: string): string {
  return text.length > KEPT_CHARS ? `${text.slice(0, KEPT_CHARS)}…` : text;
}

/** JSON that has been cut cannot be parsed. */
export function isCut(json: string): boolean {
  return json.endsWith('…');
}

/** Undefined for a text that is absent, or has been cut. */
export function parsed(json: string | undefined): unknown {
  return !json || isCut(json) ? undefined : JSON.parse(json);
}

export function fieldsOf(value: unknown): Record<string, unknown> {
  return Object(value);
}

/** Compares two texts as far as neither has been cut, by {@link cut} or by the record. */
export function isSameText(a: string, b: string): boolean {
  const begins = (short: string, long: string) => isCut(short) && long.startsWith(short.slice(0, -1));
  return a === b || begins(a, b) || begins(b, a);
}

/** Several nodes may have one name, one after the other. */
export function idsOf({ record }: Pick<RecordedRun, 'record'>, name: NodeName): number[] {
  return record.nodes.flatMap((node, id) => (node.name === name ? id : []));
}

export function stepsOf(run: Pick<RecordedRun, 'record'>, name: NodeName): RecordedStep[] {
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
export function callsOf(run: Pick<RecordedRun, 'record'>, name?: NodeName): Call[] {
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

export type EndedCall = Call & { returned: RecordedStep; result: string };

/** The calls of one method that have returned. */
export function endedCalls(run: RecordedRun, method: string, name?: NodeName): EndedCall[] {
  return callsOf(run, name).filter((call): call is EndedCall => call.method === method && call.result !== undefined);
}

export function clientOperations(record: RunRecord): Call[] {
  return callsOf({ record }).filter(({ node }) => record.nodes[node]?.kind === 'client');
}

/** The snapshot that a node has saved last; empty: none. */
export function savedSnapshot({ record: { steps, texts } }: RecordedRun, id: number): string {
  const saves = steps.flatMap(({ node, persists = [] }) => (node === id ? persists : []));
  return texts[saves.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot ?? -1] ?? '';
}
