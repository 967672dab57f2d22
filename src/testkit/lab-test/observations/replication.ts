// Whether the requests of clients go through the log of a replicated service.

import { lastIndexIn } from '../../raft/observations/raft-queries.ts';
import { aCall, isCall, type NamedCall, type ReturnedCall, returnsOf, showCall, showReturn } from './calls.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { callsOf, stepsOf } from './queries.ts';

export const REPLICATION = {
  /** `read` is the last of the reads that have looked for the `text` of the write. */
  'write-not-visible': kind<{ write: NamedCall; text: string; read: ReturnedCall; withinMs: number }>({
    words: ({ write, read, withinMs }) => ({
      message: `${aCall(write.method)} has not taken effect`,
      expected: `a read shows ${showCall(write)} of ${write.node} within ${seconds(withinMs)}`,
      actual: showReturn(read),
    }),
    holdsIn: ({ write, text, read }, run) =>
      callsOf(run, write.node).some((call) => isCall(write, call)) &&
      returnsOf(read, run).length > 0 &&
      !callsOf(run, read.node).some(({ result }) => result?.includes(text)),
  }),

  /** `groups`: the servers of each log that the change may go to. */
  'returned-uncommitted': kind<NamedCall & { groups: NodeName[][] }>({
    words: (seen) => ({
      message: `${aCall(seen.method)} of ${seen.node} returned before it was committed`,
      expected: 'no reply before its log entry has been applied',
      actual: `no new entry has been applied anywhere since ${showCall(seen)} was called`,
    }),
    holdsIn: (seen, run) => {
      const logs = seen.groups.map((servers) =>
        servers.flatMap((name) => stepsOf(run, name)).filter((step) => step.applies),
      );
      const lengthOf = (steps: (typeof logs)[number], until: number) =>
        lastIndexIn(steps.flatMap(({ event, applies = [] }) => (event <= until ? applies : [])));
      // The check looks when the call returns.
      const last = run.record.steps.at(-1);
      return returnsOf(seen, run).some(
        ({ called, returned }) =>
          returned === last && logs.every((steps) => lengthOf(steps, called.event) === lengthOf(steps, returned.event)),
      );
    },
  }),

  /**
   * Since the event `since`, the servers have not replied to the `client`, which has had an answer. Without a client, they have not
   * replied to each other, and have never applied an entry.
   */
  'not-replicated': kind<{ servers: NodeName[]; since: number; client?: NodeName }>({
    words: ({ client }) =>
      client === undefined
        ? {
            message: 'the servers reply without going through the log',
            expected: 'the servers agree on every change, and apply it from their log',
            actual: 'no server has applied an entry, and none replied to another while the test read their data',
          }
        : {
            message: `${client} returned an answer that no server gave it`,
            expected: 'a new clerk knows nothing but what the servers tell it',
            actual: 'no server has replied to the clerk',
          },
    holdsIn: ({ servers, since, client }, run) => {
      const callers = client === undefined ? servers : [client];
      const isSilent = !run.record.messages.some(
        ({ from, to, replied = 0 }) =>
          replied > since && callers.includes(run.name(from)) && servers.includes(run.name(to)),
      );
      if (client !== undefined) return isSilent && callsOf(run, client).some(({ returned }) => returned);
      return isSilent && servers.every((name) => stepsOf(run, name).every(({ applies }) => applies === undefined));
    },
  }),

  'request-blocked': kind<{
    node: NodeName;
    from: NodeName;
    method: string;
    arrived: number;
    atMs: number;
    withinMs: number;
  }>({
    words: ({ node, from, method, atMs, withinMs }) => ({
      message: `a request is still blocked at ${node}`,
      expected: `the handler returns within ${seconds(withinMs)} after the server has caught up with the leader`,
      actual: `${method} from ${from} arrived at ${atMs.toFixed(1)} ms, and has no reply`,
    }),
    holdsIn: ({ node, from, arrived }, run) =>
      run.record.messages.some(
        (each) =>
          each.arrived === arrived &&
          each.replied === undefined &&
          run.name(each.to) === node &&
          run.name(each.from) === from,
      ),
  }),
};
