import { groupsOf } from '../../base/group-by.ts';
import { showNumber, showTimes } from '../../base/show-number.ts';
import { attemptsOf } from '../record/requests.ts';
import { senderOf } from '../slice/messages.ts';
import type { Trace } from '../slice/trace.ts';
import type { Passage } from './passage.ts';
import { serviceLinesIn } from './service-lines.ts';

/** A line is worth quoting if a client has spent this share of the run there. */
const SHARE_MIN = 0.25;
/** Every busy client spends its time in RPCs. The course's tests of speed allow a little more than this for each. */
const SLOW_RPC_MS = 30;

/** The line at which a client has waited longest in all: a sleep, or an RPC. `isSleep` tells which. */
export function ofLongestWait(trace: Trace): (Passage & { isSleep: boolean }) | undefined {
  const { run, program } = trace;
  const waits = groupsOf(attemptsOf(run), ({ node }) => node).flatMap(([{ node }]) =>
    trace.stepsOf(node).flatMap((step, at, steps) => {
      const before = steps[at - 1];
      if (before === undefined || before.returns) return [];
      const message = step.told === 'reply' ? run.messageOf(step) : undefined;
      const sleeps = step.told === 'timer' ? serviceLinesIn(trace, before) : [];
      const sleep = sleeps.find(({ stmt }) => program.does(stmt, 'sleep') || /\bsleep\(/.test(stmt.text));
      const { stmt } = (message ? senderOf(trace, message) : sleep) ?? {};
      return stmt ? { node, stmt, ms: step.atMs - before.atMs, isSleep: message === undefined } : [];
    }),
  );
  const [longest] = groupsOf(waits, ({ node, stmt }) => `${node} ${stmt.func.file}:${stmt.line}`)
    .map((alike) => ({ ...alike[0], times: alike.length, ms: alike.reduce((sum, { ms }) => sum + ms, 0) }))
    .sort((a, b) => b.ms - a.ms);
  const { endMs, runEndMs } = run.record;
  const tracedMs = run.step(run.record.code?.fullAt)?.atMs ?? endMs;
  if (longest === undefined || longest.ms < SHARE_MIN * tracedMs) return undefined;
  const { node, stmt, times, ms, isSleep } = longest;
  if (!isSleep && ms < times * SLOW_RPC_MS) return undefined;
  const whole = `${runEndMs === undefined && tracedMs === endMs ? 'the run’s' : 'the first'} ${showNumber(tracedMs / 1_000, 1)} s`;
  const lead = `${run.name(node)} waits here ${showTimes(times)}, for ${showNumber(ms / 1_000, 1)} s of ${whole}`;
  return { lead, subjects: [{ file: stmt.func.file, line: stmt.line }], isSleep };
}
