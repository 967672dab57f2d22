import { showNumber } from '../../base/show-number.ts';
import type { Pause } from '../../harness/nodes/hold.ts';
import type { Remark } from '../../testkit/lab-test/failure.ts';
import type { Blame } from './blame-hold.ts';

const GAP_CAUSES =
  'a check and its action are not in one critical section; a waiter is registered after the event that wakes it can happen';
const DEADLINE_HINT = 'your code may be correct: a busy computer can miss such a short deadline, too';
const SLEEP_HINT = 'your code may be correct, if the test counts on a goroutine to get somewhere during that sleep';

/** @param nodes the names of the run's nodes, if it has any. */
export function describeBlame(blame: Blame, nodes: readonly string[] = []): Remark {
  const { kind, pause } = blame;
  if (kind === 'needless') return { text: 'the run also fails if labs pauses no goroutine' };
  if (pause === undefined)
    return { text: 'goroutines were paused in this run, but no single pause was found to decide it' };
  const { stack } = describePauses([pause], nodes);
  const failsIf = `the test fails if a goroutine pauses ${durationOf(pause)}`;
  if (kind === 'deadline')
    return {
      text: `${failsIf} before ${pause.hold.at}, which seems to be merely longer than a deadline of the test`,
      hint: DEADLINE_HINT,
    };
  if (kind === 'sleep')
    return {
      text: `${failsIf} before ${pause.hold.at}, which outlasts a sleep of the test; with a longer sleep, the test passes`,
      hint: SLEEP_HINT,
    };
  if (kind === 'confirmed')
    return {
      text: `${failsIf} ${placeOf(pause)}; the same seed passes without this one pause`,
      heading: `${failsIf} before this line`,
      usualCauses: GAP_CAUSES,
      stack,
      pause: blame.inRun,
    };
  const held = `labs has paused a goroutine${pause.hold.node === undefined ? '' : ` of ${nodes[pause.hold.node]}`} ${durationOf(pause)} before ${pause.hold.at}`;
  return {
    text: `${held}; without this pause and the later ones, the run passes`,
    usualCauses: GAP_CAUSES,
    stack,
    pause,
  };
}

/** Tells which goroutines were held where. */
export function describePauses(
  pauses: readonly Pause[],
  nodes: readonly string[],
): Required<Pick<Remark, 'text' | 'usualCauses' | 'stack'>> {
  const lines = pauses.map(
    (pause) =>
      `at ${showNumber(pause.atMs)} ms ${nodes[pause.hold.node ?? -1] ?? 'the simulation'} ${describeHold(pause)}`,
  );
  // A place in a stack begins with the module's name, which does not matter.
  const frames = pauses.map(
    ({ hold, goroutine, inside = 'the statement' }) =>
      `goroutine ${goroutine} was paused\n    at ${inside} (module/${hold.at})`,
  );
  return { text: lines.join('\n'), usualCauses: GAP_CAUSES, stack: frames.join('\n') };
}

/** A clause without its subject, which is the node. */
export function describeHold(pause: Pause): string {
  return `pauses goroutine ${pause.goroutine} ${durationOf(pause)} ${placeOf(pause)}`;
}

function durationOf({ hold: { ms, untilMessage } }: Pause): string {
  return ms === 0 ? 'briefly' : `for ${untilMessage ? 'up to ' : ''}${ms} ms`;
}

function placeOf({ hold: { at }, after }: Pause): string {
  return `before ${at}${after === '' || after === at ? '' : `, coming from ${after}`}`;
}
