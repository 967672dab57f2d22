import { firstNames } from '../../base/first-names.ts';
import { formatBody, typeOf } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { type Message, parseMessage } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';

const RECEIVERS_MAX = 3;
const CLAUSES_MAX = 2;

/** Do the nodes of a run speak Maelstrom's protocol? */
export function speaksMaelstrom({ record }: Pick<RecordedRun, 'record'>): boolean {
  return record.nodes[0]?.isStandalone === true;
}

/** A step of such a node: `gets broadcast (message 3) from c7; sends gossip (items 3) to n0, n2`. */
export function describeLines(
  run: RecordedRun,
  step: RecordedStep,
): { text: string; label: string; isRoutine: boolean } {
  const input = run.value(step.call?.args ?? run.messageOf(step)?.args);
  const got = messageIn(Array.isArray(input) ? input[0] : input);
  const sends = formatSends(run, step);
  const gets = got === undefined ? [] : [`gets ${formatBody(got.body)} from ${got.src}`];
  const idle = step.told === 'boot' ? 'starts' : step.told === 'timer' ? 'wakes on a timer' : 'gets a long message';
  return {
    text: [...gets, ...firstNames(sends, CLAUSES_MAX)].join('; ') || idle,
    label: got === undefined || step.told !== 'rpc' ? '' : typeOf(got.body),
    isRoutine: sends.length === 0 && (got === undefined || got.body.in_reply_to !== undefined),
  };
}

/** One clause for each message of a step, with all its receivers. */
export function formatSends(run: RecordedRun, step: RecordedStep): string[] {
  const receivers = new Map<string, string[]>();
  for (const { topic, value } of step.observes ?? []) {
    const sent = messageIn(run.value(value));
    const what =
      topic === 'unended' ? 'output without a newline' : sent === undefined ? 'a line' : formatBody(sent.body);
    receivers.set(what, [...(receivers.get(what) ?? []), sent?.dest ?? 'standard output']);
  }
  return [...receivers].map(([what, to]) => `sends ${what} to ${firstNames(to, RECEIVERS_MAX).join(', ')}`);
}

function messageIn(value: Json): Message | undefined {
  return parseMessage(typeof value === 'string' ? value : JSON.stringify(value));
}
