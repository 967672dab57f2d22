import type { ProvedPlace } from '../testkit/lab-test/root-cause.ts';

/** The beginning of a heading, as a compiler writes it: `raft.go:41:2: `. It is empty without a place. */
export function placeText(place: ProvedPlace | undefined): string {
  return place === undefined ? '' : `${place.file}:${place.line}:${place.column}: `;
}
