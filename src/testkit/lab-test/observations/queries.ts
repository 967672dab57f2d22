import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedStep, RunRecord } from '../observed-run/run-record.ts';

// What a kind of observation is made of: the questions that its verifier asks about a recorded run, and its words.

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

/** An observation as people read it. All of it but the hint must follow from the observation's values. */
export interface Words {
  /** One sentence that says what was seen. */
  message: string;
  expected: string;
  actual: string;
  /** A guess at the cause. It takes the place of the rule's usual causes, and is never sent with a mark. */
  hint?: string | undefined;
}

/** One sort of thing that a check can see in a run. */
export interface Kind<Values> {
  words(values: Values): Words;
  /** Tells whether the run shows what the words say. The run ends at the event at which the check has noticed it. */
  holdsIn(values: Values, run: RecordedRun): boolean;
}

export function kind<Values>(definition: Kind<Values>): Kind<Values> {
  return definition;
}

/** Makes kinds whose verifiers need more than some records have. Such a record refutes nothing. */
export function kindUnless(hasGaps: (run: RecordedRun) => boolean): typeof kind {
  return ({ words, holdsIn }) => ({ words, holdsIn: (values, run) => hasGaps(run) || holdsIn(values, run) });
}

/** The name of a node, such as `server 2`. */
export type NodeName = string;

/** `2 s`, or `0.5 s`. */
export function seconds(ms: number): string {
  return `${Number((ms / 1000).toFixed(1))} s`;
}

export const USUAL_CAUSES = 'Usual causes: ';

/** The hint of a failure whose run does not show its cause. */
export function usualCauses(causes: string | undefined): string {
  return causes === undefined ? '' : `${USUAL_CAUSES}${causes}`;
}
