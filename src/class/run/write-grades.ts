import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { classCsv } from '../grades/class-csv.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { GRADES_NAME } from '../grades/read-class-document.ts';
import { classPages } from '../pages/class-pages.ts';
import { writePages } from '../pages/write-pages.ts';
import { sha256 } from '../record/grade-spec.ts';
import type { GradesRecord } from '../record/journal-record.ts';
import type { RunFolder } from './run-folder.ts';

/** The folder of the pages, inside a run's folder. */
export const REPORT_NAME = 'report';

/** The tables of a class, as a map from the file's name to its text, byte for byte. */
export function gradeTables(document: ClassDocument): Map<string, string> {
  return new Map([
    ['grades.csv', classCsv(document)],
    [GRADES_NAME, `${JSON.stringify(document, null, 2)}\n`],
  ]);
}

/** Writes the files that show a run's grades. Returns the record with which the journal covers them. */
export function writeGrades(folder: RunFolder, document: ClassDocument): GradesRecord {
  const tables = gradeTables(document);
  for (const [name, text] of tables) folder.write(name, text);
  writePages(classPages(document), join(folder.path, REPORT_NAME));
  return { type: 'grades', digest: sha256(known(tables.get(GRADES_NAME), GRADES_NAME)) };
}

/** Deletes the half-written pages that a grader has left behind that was killed. */
export function removeTornPages(folder: RunFolder): void {
  const torn = readdirSync(folder.path).filter((name) => name.startsWith(`.${REPORT_NAME}-`));
  for (const name of torn) rmSync(join(folder.path, name), { recursive: true, force: true });
}
