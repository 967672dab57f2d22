import { groupBy } from '../../base/group-by.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import { field, nameOf, showCommand } from './describe-step.ts';
import { type Operation, operationsOf } from './operations.ts';
import { numberIn } from './raft-calls.ts';

/** An RPC to a service, with the fields that the hand-outs give it. */
export interface Request extends RecordedMessage {
  name: string;
  key: Json | undefined;
  /** The value of a put. */
  written: Json | undefined;
  /** Of a request that moves a shard, with the number of its configuration; otherwise NaN. */
  shard: number;
  num: number;
  /** The server's answer, which the client may not have got. */
  err: Json | undefined;
}

/** An operation of a client, and the RPCs that it took. */
export interface Attempts extends Operation {
  requests: readonly Request[];
}

/** `server-101-2` → `server-101-`: servers of one group differ in their last number. */
export function groupName(run: RecordedRun, node: number): string {
  return run.name(node).replace(/\d+$/, '');
}

/** All RPCs but those between the servers of a group, in the order of sending. */
export const requestsOf = oncePerRun((run): readonly Request[] => {
  const groups = run.record.nodes.map((_, node) => groupName(run, node));
  const messages = run.record.messages.filter(({ from, to }) => groups[from] !== groups[to]);
  return messages.map((message) => requestOf(run, message)).sort((a, b) => a.sent - b.sent);
});

/** The operations of all clients, in the order of their calls. */
export const attemptsOf = oncePerRun((run): readonly Attempts[] => {
  const sent = groupBy(requestsOf(run), ({ from }) => from);
  const all = [...operationsOf(run)].flatMap(([node, operations]) => {
    const own = run.isClient(node) ? operations.map((operation) => ({ ...operation, requests: [] as Request[] })) : [];
    let place = 0;
    for (const request of sent.get(node) ?? []) {
      while ((own[place + 1]?.call ?? Number.NaN) <= request.sent) place++;
      own[place]?.requests.push(request);
    }
    return own;
  });
  return all.sort((a, b) => a.call - b.call);
});

/** The operations that had not returned when the run ended. */
export function pendingOf(run: RecordedRun): Attempts[] {
  return attemptsOf(run).filter(({ end, node }) => end === undefined && run.changesOf(node).at(-1)?.isUp);
}

/** `Put("k", "v", version 3)` */
export function showRequest(run: RecordedRun, { name, args, shard, num }: Request): string {
  if (shard >= 0 && num >= 0) return `${name}(shard ${shard}, num ${num})`;
  const value = run.value(args);
  return showCommand({ op: name, ...(typeof value === 'object' && !Array.isArray(value) ? (value as object) : {}) });
}

function requestOf(run: RecordedRun, message: RecordedMessage): Request {
  const args = run.value(message.args);
  const key = field(args, 'key');
  return {
    ...message,
    name: nameOf(message),
    key,
    written: field(args, 'value'),
    shard: key === undefined ? numberIn(args, 'shard') : Number.NaN,
    num: numberIn(args, 'num'),
    err: field(run.value(message.value), 'err'),
  };
}

/** Does a service run on top of Raft, or without it? */
export function hasService(run: RecordedRun): boolean {
  return requestsOf(run).length > 0 || run.record.steps.some(({ call }) => call?.method === 'submit');
}
