import { expect, test } from 'vitest';
import { gradeTables } from '../../../../src/class/run/write-grades.ts';
import { randomClass } from '../../pages/random-class.ts';

test.each([0, 1, 3])(
  'grades.json of %i submissions is the indented document, although it is made in pieces',
  (submissions) => {
    const document = randomClass({ seed: 1, submissions, parts: ['2A'] });
    expect(gradeTables(document).get('grades.json')).toBe(`${JSON.stringify(document, null, 2)}\n`);
  },
);
