import type { Pause } from '../../harness/nodes/hold.ts';

/** A clause without its subject, which is the node. */
export function describeHold(pause: Pause): string {
  return `pauses goroutine ${pause.goroutine} ${durationOf(pause)} ${placeOf(pause)}`;
}

export function durationOf({ hold: { ms, untilMessage } }: Pause): string {
  return ms === 0 ? 'briefly' : `for ${untilMessage ? 'up to ' : ''}${ms} ms`;
}

export function placeOf({ hold: { at }, after }: Pause): string {
  return `before ${at}${after === '' || after === at ? '' : `, coming from ${after}`}`;
}
