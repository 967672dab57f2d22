import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { groupBy } from '../../base/group-by.ts';
import { writeOutput } from '../../base/output-file.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { ERROR_MAX, shownLine } from '../../base/shown-text.ts';
import { type CanvasRequest, fillCanvasExport, fillCanvasTerm } from '../../class/gradebooks/canvas-csv.ts';
import { type CappedScore, type FilledExport, whyNoMark } from '../../class/gradebooks/gradebook.ts';
import { cappedScores, moodleCsv, moodleTermCsv } from '../../class/gradebooks/moodle-csv.ts';
import { fillMoodleWorksheet, worksheetWarnings } from '../../class/gradebooks/moodle-worksheet.ts';
import { plainCsv } from '../../class/gradebooks/plain-csv.ts';
import type { ClassDocument } from '../../class/grades/class-document.ts';
import { recountWarnings } from '../../class/grades/class-warnings.ts';
import { openReviews } from '../../class/grades/open-reviews.ts';
import { readClassDocument } from '../../class/grades/read-class-document.ts';
import { numberIn, Table } from '../../class/tables/table.ts';
import {
  gradedRuns,
  readGradebook,
  refuseStrays,
  runsToExport,
  type TitledGradebook,
  withRealNames,
} from '../../class/term/read-gradebook.ts';
import { termCsv } from '../../class/term/term-csv.ts';
import { TermFolder } from '../../class/term/term-folder.ts';

export interface ExportOptions {
  out?: string;
  bom?: boolean;
  dryRun?: boolean;
}

export interface MoodleOptions extends ExportOptions {
  roster?: string;
  scale?: boolean;
  by: 'email' | 'id';
}

export interface CanvasOptions extends Omit<CanvasRequest, 'assignment'>, ExportOptions {
  roster: string;
  assignment?: string;
}

/** `labs export csv` */
export function exportCsv(run: string, { out, bom: hasBom = false }: ExportOptions): void {
  const folder = TermFolder.find(run);
  const term = folder?.readDocument();
  printNotes('warning', folder?.runs().flatMap(({ spec }) => recountWarnings(spec)) ?? []);
  for (const each of gradedRuns(run, term) ?? []) checkReviews(readClassDocument(each), each);
  write(term === undefined ? plainCsv(checkedGradebook(run), { hasBom }) : termCsv(term, { hasBom }), out);
}

/** `labs export moodle`. Returns the exit code. */
export function exportMoodle(run: string, options: MoodleOptions): number {
  const { roster, out, bom: hasBom = false, by, dryRun, scale } = options;
  const isTerm = TermFolder.find(run) !== undefined;
  if (isTerm && roster !== undefined) throw forOneAssignment('a grading worksheet', run);
  const gradebooks = readGradebooks(run);
  const gradebook = known(gradebooks[0], 'gradebook');
  if (roster !== undefined) {
    noteNoEffect(hasBom, '--bom', 'on a worksheet, which keeps the form that Moodle gave it');
    noteNoEffect(by === 'id', '--by', 'on a worksheet, whose students are found by all their ids');
    const table = Table.read(roster);
    const filled = fillMoodleWorksheet(table, gradebook, options);
    printNotes('warning', worksheetWarnings(table));
    return deliver(filled, table, options);
  }
  if (dryRun || scale) {
    throw new LabsError('bad-option', `${dryRun ? '--dry-run' : '--scale'} needs to know what Moodle has now`, {
      hint: 'name the assignment’s grading worksheet with --roster',
    });
  }
  const request = { by, hasBom, scale };
  for (const each of gradebooks)
    warnOfCaps(cappedScores(each, request), 'if your site allows more, export with --no-scale', each.title);
  if (isTerm) {
    const { text, leftOut } = moodleTermCsv(gradebooks, request);
    write(text, out);
    warnOfLeftOut(leftOut);
    return EXIT.passed;
  }
  write(moodleCsv(gradebook, request), out);
  for (const [reason, grades] of groupBy(gradebook.submissions, whyNoMark))
    if (reason !== undefined) printNotes('note', [`left out (${reason}): ${grades.map(({ id }) => id).join(', ')}`]);
  return EXIT.passed;
}

/** `labs export canvas`. For a term, it fills the column of each graded assignment. Returns the exit code. */
export function exportCanvas(run: string, options: CanvasOptions): number {
  const isTerm = TermFolder.find(run) !== undefined;
  if (isTerm && options.assignment !== undefined) throw forOneAssignment('--assignment', run);
  const gradebooks = readGradebooks(run);
  const table = Table.read(options.roster);
  const titled = gradebooks.map((gradebook) => {
    const title = options.assignment ?? gradebook.title;
    if (title !== undefined) return { ...gradebook, title };
    throw new LabsError('bad-option', 'the assignment in Canvas is not named', {
      hint: 'give its name or its number with --assignment',
    });
  });
  const first = known(titled[0], 'gradebook');
  const ofTerm = isTerm ? fillCanvasTerm(table, titled, options) : undefined;
  const filled = ofTerm ?? fillCanvasExport(table, first, { ...options, assignment: first.title });
  const exitCode = deliver(filled, table, options);
  warnOfLeftOut(ofTerm?.leftOut ?? []);
  // Canvas also penalizes work that a late day or an extension has excused here.
  if (gradebooks.some(({ submissions }) => submissions.some(({ late }) => late !== null)))
    printNotes('warning', [
      'these scores already follow your late policy; if Canvas has its own late policy, it deducts points again, so turn that off before you import',
    ]);
  return exitCode;
}

function warnOfLeftOut(students: readonly string[]): void {
  if (students.length === 0) return;
  printNotes('warning', [
    `left out, because a blank would erase a grade; export each assignment for them: ${students.join(', ')}`,
  ]);
}

function forOneAssignment(what: string, term: string): LabsError {
  return new LabsError('bad-option', `${what} is for one assignment, but ${term} holds the grades of a whole term`, {
    hint: `name the folder of one assignment instead: ${join(term, 'ID')}`,
  });
}

function deliver(
  { text, changes, leftAlone, reviewItems, capped }: FilledExport,
  table: Table,
  { out, dryRun }: ExportOptions,
): number {
  const changed = changes.filter(({ before, after }) => numberIn(before) !== numberIn(after));
  noteNoEffect(dryRun && out, '--out', 'with --dry-run');
  if (dryRun) {
    for (const { student, before, after } of changed)
      console.log(`${shownLine(student)}: ${shownLine(before) || 'blank'} → ${after}`);
    console.log(`${changed.length} of ${changes.length} scores would change`);
  } else {
    write(text, out);
    for (const { student, before, after } of changed)
      if (before !== '') printNotes('note', [`replaces a score of ${student}: ${before} → ${after}`]);
  }
  warnOfCaps(capped, 'to give them the rest, use an extra credit item in Moodle');
  printNotes('note', table.describe([]));
  for (const [reason, students] of leftAlone) printNotes('note', [`left alone (${reason}): ${students.join(', ')}`]);
  for (const question of reviewItems) printNotes('warning', [`no score is written for ${question}`]);
  if (reviewItems.length === 0) return EXIT.passed;
  console.error(
    'hint:  give `labs grade` a roster with their id and their canvas_id, login or email; for Canvas, --key names one column to trust',
  );
  return EXIT.inconclusive;
}

function warnOfCaps(capped: readonly CappedScore[], remedy: string, title = 'the assignment'): void {
  if (capped.length === 0) return;
  printNotes('warning', [`Moodle refuses grades above the maximum of ${title}, so these scores are capped; ${remedy}`]);
  for (const { student, score, maximum } of capped) console.error(`  ${shownLine(student)}: ${score} → ${maximum}`);
}

function write(text: string, out: string | undefined): void {
  if (out === undefined) process.stdout.write(text);
  else writeOutput(out, text);
}

/** Reads the grades of a run, and prints what the staff should know before they hand them on. */
function checkedGradebook(run: string): TitledGradebook {
  const { gradebook, folder, warnings } = readGradebook(run);
  printNotes('warning', warnings);
  checkReviews(gradebook, folder);
  return gradebook;
}

/** The grades of a run, or of all graded assignments of a term, for a platform. */
function readGradebooks(path: string): TitledGradebook[] {
  return runsToExport(path).map((run) => withRealNames(checkedGradebook(run), run));
}

function checkReviews(document: ClassDocument, folder: string): void {
  refuseStrays(document, folder);
  warnOfSuspects(document);
}

/** A suspicion changes no score, so nothing in the exported file shows it. */
function warnOfSuspects(document: ClassDocument): void {
  const suspects = openReviews(document).filter(({ what }) => what === 'suspect');
  const [first] = suspects;
  if (first === undefined) return;
  const { assignment } = document.run;
  printNotes('warning', [
    `these submissions${assignment === undefined ? '' : ` for ${assignment}`} are still listed as suspicious, which changes no score; read the code, and ${first.remedy}`,
  ]);
  for (const { id, why } of suspects) console.error(`  ${shownLine(id)}: ${shownLine(why, ERROR_MAX)}`);
}
