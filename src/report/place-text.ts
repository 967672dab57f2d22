import type { ProvedPlace } from '../testkit/lab-test/root-cause.ts';

/** The words below a heading that has no place. They are true only after a search of the run's statements. */
export const NO_PLACE = 'unknown: no line of your code is proved wrong';

/** The beginning of a heading, as a compiler writes it: `raft.go:41:2: `. It is empty without a place. */
export function placeText(place: ProvedPlace | undefined): string {
  return place === undefined ? '' : `${place.file}:${place.line}:${place.column}: `;
}
