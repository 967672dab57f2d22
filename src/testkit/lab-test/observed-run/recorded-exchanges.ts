// The lines that nodes write in Maelstrom's protocol, and the requests of clients with their replies.

import { groupBy } from '../../../base/group-by.ts';
import { argumentsOf } from '../../../harness/storage/file-operation.ts';
import { type Body, type Message, parseMessage } from './maelstrom-message.ts';
import { oncePerRun, type RecordedRun } from './recorded-run.ts';
import type { RecordedStep } from './run-record.ts';

/** No client gives up sooner. */
export const LEAST_TIMEOUT_MS = 1_000;
/** Time that a line takes from one process to another when the network takes none. */
export const PIPE_MS = [0.05, 0.5] as const;

export interface WrittenLine {
  step: RecordedStep;
  /** Undefined if the record has cut it. */
  text: string | undefined;
  message: Message | undefined;
}

export const linesOf = oncePerRun(({ record: { steps, texts } }): readonly WrittenLine[] =>
  steps.flatMap((step) =>
    (step.observes ?? []).flatMap(({ topic, value }) => {
      if (topic !== 'line') return [];
      const [written] = argumentsOf(`[${texts[value]}]`);
      const text = typeof written === 'string' ? written : undefined;
      return { step, text, message: parseMessage(text ?? '') };
    }),
  ),
);

export interface RecordedExchange {
  client: string;
  /** The step in which a node took the request. */
  taken: RecordedStep;
  request: Body;
  /** All lines that reply to it, whether or not the client was waiting. */
  replies: { step: RecordedStep; body: Body }[];
  /** The reply that the client has certainly got. */
  prompt: { step: RecordedStep; body: Body } | undefined;
}

/** The requests of clients, in the order in which nodes took them. */
export const exchangesOf = oncePerRun((run): readonly RecordedExchange[] => {
  const answers = groupBy(
    linesOf(run).flatMap(({ step, message }) =>
      typeof message?.body.in_reply_to === 'number' ? { step, ...message } : [],
    ),
    ({ dest, body }) => `${dest} ${body.in_reply_to}`,
  );
  return run.record.steps.flatMap((taken) => {
    // A line with long numbers is passed as a text.
    const [line] = taken.call === undefined ? [] : argumentsOf(run.record.texts[taken.call.args] ?? '');
    const { src = '', body } = parseMessage(typeof line === 'string' ? line : JSON.stringify(line ?? null)) ?? {};
    if (typeof body?.msg_id !== 'number' || !isClient(src)) return [];
    const replies = answers.get(`${src} ${body.msg_id}`) ?? [];
    const [first] = replies;
    const isPrompt =
      first && first.step.event >= taken.event && first.step.atMs - taken.atMs < LEAST_TIMEOUT_MS - 4 * PIPE_MS[1];
    return { client: src, taken, request: body, replies, prompt: isPrompt ? first : undefined };
  });
});

function isClient(name: string): boolean {
  return /^c\d+$/.test(name);
}

/** A record lacks long lines, and the replies of a service that a node has asked under a client's name. */
export function hasGaps(run: RecordedRun): boolean {
  const { nodes, steps, texts } = run.record;
  const isService = (name: string) => !isClient(name) && !nodes.some((node) => node.name === name);
  const isHidden = ({ text, message }: WrittenLine) =>
    text === undefined || (message !== undefined && isClient(message.src) && isService(message.dest));
  return linesOf(run).some(isHidden) || steps.some(({ call }) => call && texts[call.args]?.endsWith('…'));
}
