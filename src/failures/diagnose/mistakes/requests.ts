import type { RecordedMessage } from '../../../labs/lab-test/observed-run/run-record.ts';
import { field, nameOf } from '../../record/describe-step.ts';
import { oncePerRun } from '../../record/once-per-run.ts';
import { type Operation, operationsOf } from '../../record/operations.ts';
import type { Json, RecordedRun } from '../../record/recorded-run.ts';
import { grouped } from './detector.ts';

/** An RPC of a client, with the fields that the hand-outs give it. */
export interface Request extends RecordedMessage {
  name: string;
  key: Json | undefined;
  /** The value of a put. */
  written: Json | undefined;
  /** The server's answer, which the client may not have got. */
  err: Json | undefined;
}

/** An operation of a client, and the RPCs that it took. */
export interface Attempts extends Operation {
  requests: readonly Request[];
}

/** The operations of all clients, in the order of their calls. */
export const attemptsOf = oncePerRun((run): readonly Attempts[] => {
  const operations = operationsOf(run);
  const byClient = grouped(
    run.record.messages.filter(({ from }) => run.isClient(from)),
    ({ from }) => from,
  );
  const all = byClient.flatMap((messages) => {
    const own = (operations.get(messages[0].from) ?? []).map((operation) => ({
      ...operation,
      requests: [] as Request[],
    }));
    let place = 0;
    for (const message of messages.sort((a, b) => a.sent - b.sent)) {
      while ((own[place + 1]?.call ?? Number.NaN) <= message.sent) place++;
      own[place]?.requests.push(requestOf(run, message));
    }
    return own;
  });
  return all.sort((a, b) => a.call - b.call);
});

/** The operations that had not returned when the run ended. */
export function pendingOf(run: RecordedRun): Attempts[] {
  return attemptsOf(run).filter(({ end, node }) => end === undefined && run.changesOf(node).at(-1)?.isUp);
}

/** The requests of clients that were answered in these events. */
export function answeredIn(run: RecordedRun, events: readonly { event: number }[]): Request[] {
  const messages = events
    .flatMap(({ event }) => run.step(event)?.replies ?? [])
    .flatMap((place) => run.record.messages[place] ?? []);
  return messages.filter(({ from }) => run.isClient(from)).map((message) => requestOf(run, message));
}

export function requestOf(run: RecordedRun, message: RecordedMessage): Request {
  const args = run.value(message.args);
  return {
    ...message,
    name: nameOf(message),
    key: field(args, 'key'),
    written: field(args, 'value'),
    err: field(run.value(message.value), 'err'),
  };
}
