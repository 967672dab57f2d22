import { isDeepStrictEqual } from 'node:util';
import { LabsError } from '../../base/errors.ts';
import { readInput } from '../../base/read-input.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { findGrades } from '../grades/read-class-document.ts';
import { hasSameScores, sealedGrades } from '../grades/sealed-grades.ts';
import { ClassResults } from '../record/class-results.ts';
import { sha256 } from '../record/grade-spec.ts';
import { type ClassEntry, RUN_FORMAT } from '../record/journal-record.ts';
import { resultsIn, storedGrades } from './graded-class.ts';
import type { RunFolder } from './run-folder.ts';
import { writeGrades } from './write-grades.ts';

/**
 * Gives a sealed run other facts about its students, such as adjustments or times, and applies these to the stored marks.
 *
 * @param source the run that has the marks, if `folder` is a new one with another policy.
 * @throws LabsError if the stored grades are not those that the journal has recorded.
 */
export async function correctSealedRun(
  folder: RunFolder,
  entries: readonly ClassEntry[],
  source: RunFolder = folder,
): Promise<ClassDocument> {
  const stored = storedGrades(source);
  if (stored !== undefined && hasOtherGrades(source, resultsIn(source))) {
    throw new LabsError('broken-run', `${findGrades(source.path)} has been changed since labs wrote it`, {
      hint: 'restore it from a copy, or grade everybody again with `labs regrade`',
    });
  }
  return folder.withJournal(async (journal, { records, tornBytes }) => {
    const document = sealedGrades(folder, entries, { stored });
    const isRecorded = isDeepStrictEqual(new ClassResults(records).entries, entries);
    if (isRecorded && (stored === undefined || hasSameScores(stored, document))) return stored ?? document;
    const at = new Date().toISOString();
    await journal.append(
      records.length === 0
        ? { type: 'begin', runId: folder.id, specDigest: folder.specDigest, at }
        : { type: 'resume', version: folder.format, at, cutBytes: tornBytes },
    );
    await journal.append({ type: 'class', entries: [...entries] });
    const grades = writeGrades(folder, document);
    if (folder.format === RUN_FORMAT) await journal.append(grades);
    return document;
  });
}

/** Tells whether `grades.json` differs from the file that the journal has recorded. False if it has recorded none. */
export function hasOtherGrades(folder: RunFolder, { gradesDigest }: ClassResults): boolean {
  return (
    gradesDigest !== undefined && gradesDigest !== sha256(readInput('file of a class run', findGrades(folder.path)))
  );
}
