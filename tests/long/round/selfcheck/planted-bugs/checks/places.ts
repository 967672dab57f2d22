// The line in an error's heading, and the code that is quoted below it.

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { SourceFiles } from '../../../../../../src/failures/own-code/source-files.ts';
import { rootCauseOf } from '../../../../../../src/failures/root-cause/root-cause-of.ts';
import { shownCode } from '../../../../../../src/failures/root-cause/shown-code.ts';
import { check, type ExplainedBug } from './check.ts';

const causeIn = (full: ExplainedBug) => rootCauseOf(full.failure, new SourceFiles(full.folder), full);

/** The text of the heading's line. */
function placeIn(full: ExplainedBug): string | undefined {
  const { place } = causeIn(full);
  return place && readFileSync(place.file, 'utf8').split('\n')[place.line - 1].trim();
}

const WITHOUT_PLACE = {
  R19: 'a statement that appends after a truncation is no place',
  R21: 'a write that another function has allowed has no place',
  R44: 'a reply that another function has checked has no place',
  R53: 'a missing step has no place',
  R61: 'an election that a rare heartbeat may have caused has no place',
  K03: 'a check that a helper or its only caller lacks has no place',
  K17: 'a request that is only registered has no place',
  Q03: 'a wrong answer without a wrong step has no place',
};

const QUOTED_FUNCTIONS = [
  ['a wrong vote', 'R07', 'isUpToDate'],
  ['a clerk’s wrong result', 'P01', 'put'],
  ['a read that bypasses the log', 'K01', 'Get'],
];

export const PLACES = [
  check('a wrong value has the line that gave it to a setter', ['R22'], (full) => {
    expect(placeIn(full)).toMatch(/^recordMatch\(.*lastIndex/);
  }),

  check('a file that is removed too early has its line', ['M16'], (full) => {
    expect(placeIn(full)).toMatch(/files\.remove/);
  }),

  ...Object.entries(WITHOUT_PLACE).map(([id, title]) =>
    check(title, [id], (full) => expect(placeIn(full)).toBeUndefined()),
  ),

  ...QUOTED_FUNCTIONS.map(([mistake, id, name]) =>
    check(`the function behind ${mistake} is quoted, but is no place`, [id], (full) => {
      const { place, excerpts } = causeIn(full);
      expect([place, excerpts[0].function]).toEqual([undefined, name]);
    }),
  ),

  check('without a proof, the report has one excerpt, and labs explain more', ['R61', 'S13'], (full) => {
    expect(causeIn(full).excerpts).toHaveLength(1);
    expect(shownCode(full.failure, new SourceFiles(full.folder), full).excerpts.length).toBeGreaterThan(1);
  }),

  check('the values of a step after the mistake say so', ['R05'], (full) => {
    const [{ event, text }] = full.suspects;
    const options = { lines: 1, valuesAt: () => [{ expression: text, value: '17' }] };
    const mistake = full.explanation.keyEvents.findLast(({ role }) => role === 'mistake');
    const valuesWithMistakeAt = (at: number) => {
      const before = mistake.event;
      mistake.event = at;
      try {
        return shownCode(full.failure, new SourceFiles(full.folder), full, options).guesses[0].values;
      } finally {
        mistake.event = before;
      }
    };
    expect(valuesWithMistakeAt(event)).toMatch(/^(?!later).* 17$/);
    expect(valuesWithMistakeAt(event - 1)).toBe(`later, in #${event}: ${valuesWithMistakeAt(event)}`);
  }),
];
