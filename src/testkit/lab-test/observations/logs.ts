// What Raft's servers apply, save and send.

import { aCall, isCall, type NamedCall, type ReturnedCall, returnsOf, showCall, showReturn } from './calls.ts';
import { kind, seconds } from './kind.ts';
import { callsOf } from './queries.ts';

export const LOGS = {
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
};
