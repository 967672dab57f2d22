import { join } from 'node:path';
import chalk from 'chalk';
import { EXIT, EXIT_INTERRUPTED } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import { printNotes } from '../../../base/print-notes.ts';
import { shellWord } from '../../../base/shell-word.ts';
import type { ClassDocument } from '../../../class/grades/class-document.ts';
import { classText } from '../../../class/grades/class-text.ts';
import { classWarnings } from '../../../class/grades/class-warnings.ts';
import { changesText, type GradedClass } from '../../../class/grades/mark-changes.ts';
import type { GradePlan } from '../../../class/plan/grade-plan.ts';
import { replacedClassIn } from '../../../class/run/graded-class.ts';
import { RunFolder } from '../../../class/run/run-folder.ts';
import { type Conclusion, concludeRun, type Term } from '../../../class/term/conclude-run.ts';
import { judge } from '../../../report/judgement.ts';

import type { RunEnd } from './run-plan.ts';

/** Brings the term up to date, and prints the grades and their changes. Returns the exit code. */
export async function concludePlan(plan: GradePlan, end: RunEnd): Promise<number> {
  const { term } = plan;
  const { folder, after, isComplete } = end;
  if (after === undefined) return isComplete ? printShard(folder) : printInterrupted(undefined, folder);
  const isRegrade = plan.source.kind === 'old run';
  if (isRegrade && !isComplete) {
    if (term === undefined) return printInterrupted(after.document, folder);
    console.error('interrupted: no grade has changed, and the same command resumes the regrade');
    return EXIT_INTERRUPTED;
  }
  const { run = folder, replaced = plan.before } = isRegrade && term ? replaceInTerm(folder, term) : {};
  const conclusion = await concludeRun(run, { before: replaced, after, term });
  if (isComplete) return printEnd({ ...conclusion, warnings: [...conclusion.warnings, ...end.lastWarnings] }, plan);
  if (conclusion.changes?.length) console.error(changesText(conclusion.changes));
  return printInterrupted(conclusion.document, folder);
}

/** Puts a complete regrade in the place of its assignment's run. */
function replaceInTerm(draft: RunFolder, term: Term): { run?: RunFolder; replaced?: GradedClass | undefined } {
  const { run, keptAt } = term.folder.replace(draft.spec.assignment ?? '', draft);
  if (keptAt === undefined) return { run };
  console.error(`the old run is now in ${shownPath(keptAt)}`);
  const old = RunFolder.find(keptAt);
  return { run, replaced: old && replacedClassIn(old) };
}

function printShard({ shard, path }: RunFolder): number {
  console.log(`shard ${shard?.index} of ${shard?.count} is complete: ${shownPath(path)}`);
  console.log('labs merge-reports joins the folders of all shards');
  return EXIT.passed;
}

function printInterrupted(document: ClassDocument | undefined, folder: RunFolder): number {
  if (document === undefined) console.error(`interrupted: the results so far are in ${shownPath(folder.path)}`);
  else {
    const { graded, submissions } = document.summary;
    console.error(`interrupted: ${graded} of ${submissions} submissions are graded`);
    console.error(`the results so far: ${shownFiles(folder)}`);
  }
  console.error('the same command resumes the run');
  return EXIT_INTERRUPTED;
}

/** Prints the grades, and at the end the marks that have changed. Returns the exit code. */
export function printEnd(
  { document, folder, changes, termFiles, warnings }: Conclusion,
  { reporter }: Pick<GradePlan, 'reporter'>,
): number {
  // The stored advice cannot name the folder, which may move.
  const withFolder = (text: string) =>
    text.replaceAll(/(?<=`labs \w+ (?:--out )?)RUN\b/g, () => shellWord(shownPath(folder.path)));
  const isJson = reporter === 'json';
  if (isJson) process.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
  else console.log([withFolder(classText(document, chalk)), shownFiles(folder), termFiles ?? []].flat().join('\n'));
  printNotes('warning', new Set([...classWarnings(document, folder.spec).map(withFolder), ...warnings]));
  if (changes !== undefined) (isJson ? console.error : console.log)(changesText(changes));
  return exitCodeOfClass(document);
}

/**
 * The exit code is 3 when the harness failed somewhere, and 4 when a submission has no grade yet for another reason.
 */
function exitCodeOfClass({ submissions, summary }: ClassDocument): number {
  if (submissions.some(({ status, report }) => status === 'incomplete' && judge(report).exitCode === EXIT.harness))
    return EXIT.harness;
  return summary.incomplete > 0 ? EXIT.inconclusive : EXIT.passed;
}

function shownFiles({ path }: RunFolder): string {
  return `${shownPath(join(path, 'grades.json'))}, grades.csv, report/index.html`;
}
