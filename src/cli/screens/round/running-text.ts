import { showNumber } from '../../../base/show-number.ts';
import { shownLine } from '../../../base/shown-text.ts';
import type { RunningTest } from '../../../runner/execution/run-progress.ts';

/** The names of shorter runs would only flicker. */
const NAMED_AFTER_MS = 5_000;
const CALL_CHARS_MAX = 400;

/** The words beside the spinner. A name that is too long loses its middle. */
export function runningText(running: RunningTest | undefined, columns: number): string {
  if (running === undefined || running.realMs < NAMED_AFTER_MS) return '';
  const { name } = running;
  const state = ` is ${stateOf(running)}`;
  const room = columns - `(${state})`.length;
  if (name.length <= room) return `(${name}${state})`;
  const half = Math.floor((room - 1) / 2);
  return half < 1 ? '' : `(${name.slice(0, half)}…${name.slice(-half)}${state})`;
}

/** The sentence after Ctrl-C. */
export function interruptedText({ name, virtualMs, openCall }: RunningTest): string {
  const time = virtualMs === undefined ? '' : ` ${at(virtualMs)}`;
  return `${name} was stopped${time}${openCall === undefined ? '' : `: ${shownLine(openCall, CALL_CHARS_MAX)}`}.`;
}

function stateOf({ virtualMs, checkerSteps }: RunningTest): string {
  if (checkerSteps !== undefined) return `being checked, at step ${showNumber(checkerSteps)} of the search`;
  return virtualMs === undefined ? 'still running' : at(virtualMs);
}

function at(virtualMs: number): string {
  return `at ${showNumber(virtualMs / 1_000)} s of virtual time`;
}
