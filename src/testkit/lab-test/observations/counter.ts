// What the replicas of a counter answer, in the lab of the replicated state machine.

import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { callsOf, endedCalls, fieldsOf, idsOf, isSameText, parsed, ROUNDING_MS } from './queries.ts';

/** The calls of `submit` that have returned. */
function outcomesOf(run: RecordedRun, node?: NodeName) {
  return endedCalls(run, 'submit', node).map(({ called, returned, result }) => {
    const { err, value } = fieldsOf(parsed(result));
    return { called, returned, isOk: err === 'OK', sum: err === 'OK' ? value : undefined };
  });
}

type Counters = {
  /** A server that was down has no count. */
  counts: readonly { node: NodeName; count?: string }[];
  due: number;
  /** The number of rejected increments that may have been executed. */
  repeated: number;
  /** So many servers must have the count. */
  least: number;
};

export const COUNTER = {
  'wrong-counters': kind<Counters>({
    words: ({ counts, due, repeated, least }) => ({
      message:
        new Set(counts.flatMap(({ count }) => count ?? [])).size > 1
          ? 'the replicas have not executed the same requests'
          : 'the replicated counter has the wrong value',
      expected: `the replicated counter is ${due} on ${least === counts.length ? 'every server' : `${least} servers`}${repeated === 0 ? '' : `, or up to ${repeated} more: that many increments were rejected, perhaps after they were in the log`}`,
      actual: counts.map(({ node, count = 'down' }) => `${node}: ${count}`).join(', '),
    }),
    holdsIn: ({ counts, due, repeated, least }, run) => {
      const isRight = ({ count }: Counters['counts'][number]) =>
        Number(count) >= due &&
        Number(count) <= due + repeated &&
        counts.filter((each) => each.count === count).length >= least;
      const isLast = ({ node, count }: Counters['counts'][number]) =>
        count === undefined
          ? run.record.stops.some((stop) => idsOf(run, node).includes(stop.node))
          : isSameText(
              count,
              callsOf(run, node).findLast(({ method, result }) => method === 'count' && result)?.result ?? '',
            );
      return !counts.some(isRight) && counts.every(isLast);
    },
  }),

  /** Two increments have returned the sum, unless it exceeds the number of `requests`, or does not exceed an `earlier` sum. */
  'impossible-sum': kind<{ sum: number; requests?: number; earlier?: number }>({
    words: ({ sum, requests, earlier }) => {
      if (requests !== undefined) {
        return {
          message: 'an increment returned a sum above the number of requests',
          expected: `a sum of at most ${requests}, which is the number of requests`,
          actual: `the sum ${sum}`,
        };
      }
      if (earlier !== undefined) {
        return {
          message: 'a sum lacks an acknowledged request',
          expected: `a sum above ${earlier}, which had been returned before the request was submitted`,
          actual: `the sum ${sum}`,
        };
      }
      return {
        message: 'two requests to increment the counter returned the same value',
        expected: 'each increments the counter, so their results differ',
        actual: `both returned ${sum}`,
      };
    },
    holdsIn: ({ sum, requests, earlier }, run) => {
      const outcomes = outcomesOf(run);
      const [last, other] = outcomes.filter((each) => each.sum === sum).reverse();
      if (last === undefined) return false;
      if (requests !== undefined)
        return sum > callsOf(run).filter(({ method, args }) => method === 'submit' && args !== '["null"]').length;
      if (earlier === undefined) return other !== undefined;
      // Before any sum, the counter is 0.
      if (earlier === 0) return sum === 0;
      return sum <= earlier && outcomes.some((each) => each.sum === earlier && each.returned.event < last.called.event);
    },
  }),

  /** `lastOkMs`: the time of the last request that has succeeded, if there is one. */
  'no-request-succeeds': kind<{ withinMs: number; lastOkMs?: number | undefined }>({
    words: ({ withinMs, lastOkMs }) => ({
      message: 'no server completed a submitted request',
      expected: `one of the connected servers does within ${seconds(withinMs)}`,
      actual: lastOkMs === undefined ? 'none returns OK' : `none has returned OK since ${lastOkMs.toFixed(1)} ms`,
    }),
    holdsIn: ({ lastOkMs = -1 }, run) =>
      !outcomesOf(run).some(({ isOk, returned }) => isOk && returned.atMs > lastOkMs + ROUNDING_MS),
  }),

  'cut-off-request-succeeds': kind<{ node: NodeName }>({
    words: ({ node }) => ({
      message: `a request succeeded that ${node} got while it was cut off from the majority`,
      expected: 'ErrWrongLeader: only the entries of the majority’s leader are committed',
      actual: 'OK',
      hint: 'submit() returns before its entry is committed; it takes the result of another request’s entry at the same index',
    }),
    holdsIn: ({ node }, run) =>
      outcomesOf(run, node).some(({ isOk, called }) => isOk && run.statusAt(called.node, called.event).isCutOff),
  }),

  /** With `waitedMs`, one request has returned an error after that time. Without it, all at a partitioned server have. */
  'submit-gives-up': kind<{ node: NodeName; isLeader: boolean; waitedMs?: number }>({
    words: ({ node, isLeader, waitedMs }) =>
      waitedMs === undefined
        ? {
            message: `all requests at ${node} returned before the partition healed`,
            expected: 'some still wait for their entries',
            actual: `none waits, ${isLeader ? `although ${node} claims` : `and ${node} does not claim`} to lead`,
            hint: isLeader
              ? undefined
              : 'a leader without a majority may step down, but the course’s test fails it: `labs go test` shows that',
          }
        : {
            message: `submit() gave up, although ${node} still leads in the same term`,
            expected: 'it waits until its entry is applied, or the server has lost its leadership',
            actual: `it returned an error after ${seconds(waitedMs)}`,
          },
    holdsIn: ({ node, isLeader, waitedMs }, run) => {
      const calls = callsOf(run, node);
      if (waitedMs === undefined) {
        const state = calls.findLast(({ method }) => method === 'getState');
        return (
          calls.every(({ method, returned }) => method !== 'submit' || returned) &&
          state !== undefined &&
          /"isLeader":true/.test(state.result ?? '') === isLeader &&
          run.statusAt(state.node, state.called.event).isCutOff
        );
      }
      return outcomesOf(run, node).some(({ isOk, called, returned }) => {
        const [before, after] = [called.event - 1, returned.event].map(
          (event) => run.statusAt(called.node, event).role,
        );
        const hasWaited = Math.abs(returned.atMs - called.atMs - waitedMs) < 2 * ROUNDING_MS;
        return !isOk && hasWaited && after?.isLeader === true && before?.term === after.term;
      });
    },
  }),
};
