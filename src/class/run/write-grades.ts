import { createHash } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withProgress } from '../../report/with-progress.ts';
import { classCsv } from '../grades/class-csv.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { writeExcelCopy } from '../grades/excel-copy.ts';
import { GRADES_NAME } from '../grades/read-class-document.ts';
import { classPages } from '../pages/class-pages.ts';
import { writePages } from '../pages/write-pages.ts';
import type { GradesRecord } from '../record/journal-record.ts';
import type { RunFolder } from './run-folder.ts';

/** The folder of the pages, inside a run's folder. */
export const REPORT_NAME = 'report';

const CSV_NAME = 'grades.csv';

/** The tables of a class, as a map from the file's name to its text, byte for byte. */
export function gradeTables(document: ClassDocument): Map<string, string> {
  return new Map([
    [CSV_NAME, classCsv(document)],
    [GRADES_NAME, [...gradesJson(document)].join('')],
  ]);
}

/** The document as `JSON.stringify` indents it, in a piece for each submission. A large class has hundreds of megabytes. */
function* gradesJson(document: ClassDocument): Generator<string> {
  const { submissions } = document;
  const frame = `${JSON.stringify({ ...document, submissions: [] }, null, 2)}\n`;
  const opening = '\n  "submissions": [';
  const at = frame.indexOf(opening) + opening.length;
  yield frame.slice(0, at);
  const describe = (done: number) => `writing the grades: ${done} of ${submissions.length}`;
  for (const [place, grade] of withProgress(submissions.entries(), describe))
    yield `${place === 0 ? '' : ','}\n${JSON.stringify(grade, null, 2)}`.replaceAll('\n', '\n    ');
  yield `${submissions.length === 0 ? '' : '\n  '}${frame.slice(at)}`;
}

/** Writes the files that show a run's grades. Returns the record with which the journal covers them. */
export function writeGrades(folder: RunFolder, document: ClassDocument): GradesRecord {
  const hash = createHash('sha256');
  function* hashed(): Generator<string> {
    for (const piece of gradesJson(document)) {
      hash.update(piece);
      yield piece;
    }
  }
  const table = classCsv(document);
  folder.write(CSV_NAME, table);
  writeExcelCopy(folder.path, table);
  folder.write(GRADES_NAME, hashed());
  writePages(classPages(document), join(folder.path, REPORT_NAME));
  return { type: 'grades', digest: hash.digest('hex') };
}

/** Deletes the half-written pages that a grader has left behind that was killed. */
export function removeTornPages(folder: RunFolder): void {
  const torn = readdirSync(folder.path).filter((name) => name.startsWith(`.${REPORT_NAME}-`));
  for (const name of torn) rmSync(join(folder.path, name), { recursive: true, force: true });
}
