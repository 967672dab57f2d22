import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { field, nameOf, operationIn } from './describe-step.ts';
import type { Json, RecordedRun } from './recorded-run.ts';

/** So many writes are told of those that a value comes from. */
const WRITES_MAX = 3;

/** Names of operations that change nothing. */
const READ = /^(get|query|read)$/i;
/** JSON with a configuration of shards in it. */
export const CONFIGURATION = /"shards":/i;

/**
 * The last changes before the end of a read, each where a server first applied it: those of the key that was read, or of all there is
 * where nothing has keys.
 */
export function writesBefore(run: RecordedRun, step: RecordedStep): number[] {
  const read = readIn(run, step);
  if (read === undefined) return [];
  const key = read.find((arg) => typeof arg === 'string');
  const text = key === undefined ? '' : JSON.stringify(key);
  const writes = new Map<number, number>();
  for (const { event, applies = [] } of run.record.steps) {
    if (event >= step.event) break;
    for (const { index, command } of applies) {
      if (writes.has(index) || !run.record.texts[command]?.includes(text)) continue;
      const operation = operationIn(run.value(command));
      if (operation === undefined || READ.test(operation.op)) continue;
      if (key === undefined || operation.args.includes(key)) writes.set(index, event);
    }
  }
  const configured = configuredIn(run, step);
  return [...writes.values(), ...(configured === undefined ? [] : [configured])]
    .sort((a, b) => a - b)
    .slice(-WRITES_MAX);
}

/** The step in which the server that answered took its last configuration of shards; undefined in all labs but the last. */
function configuredIn(run: RecordedRun, step: RecordedStep): number | undefined {
  const answered = run.isClient(step.node) ? run.step(run.messageOf(step)?.replied) : step;
  if (answered === undefined) return undefined;
  const { steps, texts } = run.record;
  for (let place = run.positionAt(answered.event); place >= 0; place--) {
    const { node, event, applies = [] } = steps[place]!;
    const isConfigured = applies.some(({ command }) => CONFIGURATION.test(texts[command] ?? ''));
    if (node === answered.node && isConfigured) return event;
  }
  return undefined;
}

/** The arguments of a read that the step answers or ends; undefined: it does neither. */
function readIn(run: RecordedRun, step: RecordedStep): readonly Json[] | undefined {
  const ended = run.step(step.returns?.[0]?.calledAt)?.call;
  if (ended !== undefined) return READ.test(ended.method) ? asList(run.value(ended.args)) : undefined;
  const message = step.replies === undefined ? undefined : run.record.messages[step.replies[0]!];
  if (message === undefined || !run.isClient(message.from)) return undefined;
  const args = run.value(message.args);
  const operation = operationIn(args);
  return READ.test(operation?.op ?? nameOf(message)) ? (operation?.args ?? [field(args, 'key') ?? null]) : undefined;
}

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

function asList(value: Json): readonly Json[] {
  return Array.isArray(value) ? value : [];
}
