import type { KeyEvent } from '../obligations/key-event.ts';
import { cause } from '../obligations/key-event.ts';
import { msBetween, stepsOf } from '../obligations/obligation.ts';
import { changeOf } from '../own-code/variable.ts';
import { raftCalls } from '../record/raft-calls.ts';
import { raftVariables } from './raft-variables.ts';
import type { Trail } from './trail.ts';

/** The longest part of a typical operation in which nothing is on its way. */
export function longestPause({ run, requests }: Trail): KeyEvent[] {
  const done = requests.filter(({ returned, err }) => returned !== undefined && err !== 'ErrWrongLeader');
  // The middle of the time, unlike the middle of the list, is likely to fall into a slow operation.
  const middle = done.findLastIndex(
    ({ returned }) =>
      2 * (run.step(returned)?.atMs ?? 0) <= run.record.endMs + (run.step(done[0]?.returned)?.atMs ?? 0),
  );
  const [before, request] = done.slice(Math.min(middle, done.length - 2));
  if (before?.returned === undefined || request?.arrived === undefined || request.replied === undefined) return [];
  const { to, sent, arrived, replied } = request;
  const append = raftCalls(run).find((call) => call.from === to && call.sent >= arrived && call.entries.length > 0);
  const applied = stepsOf(run, to, arrived, replied).findLast(({ applies }) => applies !== undefined)?.event ?? replied;
  const accepted = Math.min(applied, append?.returned ?? applied);
  const pauses = [
    { from: before.returned, until: sent, stage: 'request' as const },
    { from: arrived, until: append?.sent ?? arrived, stage: 'send' as const },
    { from: accepted, until: applied, stage: 'apply' as const },
    { from: applied, until: replied, stage: 'reply' as const },
  ].map((pause) => ({ ...pause, ms: msBetween(run, pause.from, pause.until) }));
  const { from, until, stage, ms } = pauses.sort((a, b) => b.ms - a.ms)[0]!;
  const late: KeyEvent = {
    ...cause(run, until, { kind: 'acts-late', stage, ms }),
    effect: 'sleep',
  };
  const site = changeOf(run, arrived, raftVariables(run).log)?.[2] ?? -1;
  return from === arrived && site >= 0 ? [cause(run, from, { kind: 'appends-request' }, { site }), late] : [late];
}
