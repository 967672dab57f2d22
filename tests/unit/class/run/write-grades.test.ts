import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeExcelCopy } from '../../../../src/class/grades/excel-copy.ts';
import { gradeTables } from '../../../../src/class/run/write-grades.ts';
import { folderWith } from '../../../cli/labs.ts';
import { randomClass } from '../../report/pages/random-class.ts';

test.each([0, 1, 3])(
  'grades.json of %i submissions is the indented document, although it is made in pieces',
  (submissions) => {
    const document = randomClass({ seed: 1, submissions, parts: ['2A'] });
    expect(gradeTables(document).get('grades.json')).toBe(`${JSON.stringify(document, null, 2)}\n`);
  },
);

test('a table beyond ASCII has a copy for Excel, with a byte order mark, and no outdated copy stays', () => {
  const folder = folderWith({});
  const copy = join(folder, 'grades-excel.csv');
  writeExcelCopy(folder, 'René\n');
  expect(readFileSync(copy, 'latin1')).toBe('\xef\xbb\xbfRen\xc3\xa9\n');
  writeExcelCopy(folder, 'Rene\n');
  expect(existsSync(copy)).toBe(false);
});
