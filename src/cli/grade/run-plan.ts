import { cpSync } from 'node:fs';
import { join } from 'node:path';
import chalk from 'chalk';
import { EXIT } from '../../base/errors.ts';
import { labsVersion } from '../../base/labs-version.ts';
import { shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shellWord } from '../../base/shell-word.ts';
import type { ClassDocument } from '../../class/grades/class-document.ts';
import { classText } from '../../class/grades/class-text.ts';
import { classWarnings } from '../../class/grades/class-warnings.ts';
import { changesText, type GradedClass } from '../../class/grades/mark-changes.ts';
import { takePackages } from '../../class/intake/take-packages.ts';
import type { SolutionRecord } from '../../class/record/journal-record.ts';
import {
  type ClassRun,
  type ClassRunEnd,
  type ClassRunStart,
  gradeIntoFolder,
} from '../../class/run/grade-into-folder.ts';
import { correctSealedRun, gradedClass, replacedClassIn } from '../../class/run/graded-class.ts';
import { makeAnonymous, PEOPLE_FILE } from '../../class/run/private-names.ts';
import { RunFolder, whileLocked } from '../../class/run/run-folder.ts';
import { runBundled } from '../../class/trials/run-bundled.ts';
import { judge } from '../../report/judgement.ts';
import { warnOfOldNode } from '../node-support.ts';
import { terminalSpinner } from '../spinner.ts';
import { type Conclusion, concludeRun, type Term } from './conclude-run.ts';
import { type ClassToGrade, executorFor, type GradePlan, isolationFor, type Remarks } from './grade-plan.ts';
import { GradeProgress, INTERRUPTED } from './grade-progress.ts';
import { readClass } from './read-class.ts';
import { takeHandout } from './take-handout.ts';
import { tryBeforeClass } from './try-before-class.ts';
import { trySolutions } from './try-solution.ts';

/** How the run of a plan has ended. */
export interface RunEnd extends Pick<ClassToGrade, 'lastWarnings'> {
  folder: RunFolder;
  /** Undefined for a shard. */
  after: GradedClass | undefined;
  /** False after Ctrl-C. */
  isComplete: boolean;
}

/** Reads or copies the class into the plan's folder, and runs its tests. */
export async function runPlan(plan: GradePlan): Promise<RunEnd> {
  const { spec, source, out } = plan;
  printRemarks(plan);
  if (plan.triesHandout) await tryBeforeClass(spec, plan.config, isolationFor(spec, plan.workers).sandbox);
  if (source.kind === 'old run') return runClass(plan, source);
  const placed = { ...plan, out: { path: RunFolder.reserve(out.path, out.isFresh), shard: out.shard } };
  return whileLocked(placed.out.path, async () => {
    const read = await readClass(placed, source);
    printRemarks(read);
    return runClass(placed, read);
  });
}

function printRemarks({ notes, warnings }: Remarks): void {
  printNotes('note', notes);
  printNotes('warning', warnings);
}

async function runClass(plan: GradePlan, toGrade: ClassToGrade): Promise<RunEnd> {
  const { source, config, sealed, timings } = plan;
  const { spec, languages, goVersion, carried = [], lastWarnings } = toGrade;
  // Before the folder has a spec, so that the same command works with a corrected config.
  const solution = (await passedSolution(plan, toGrade)) ?? toGrade.carriedSolution;
  const folder = RunFolder.prepare(plan.out.path, spec, plan.out);
  if (source.kind === 'old run') {
    cpSync(source.folder.codeFolder, folder.codeFolder, { recursive: true });
    printNotes('warning', takePackages(config, folder.codeFolder, source));
  }
  // Reading a class takes long enough for somebody to edit a test.
  if (sealed === undefined) takeHandout(folder.spec, config, folder.codeFolder);
  const run = plan.isAnonymous ? makeAnonymous(toGrade.entries, folder, plan.secret) : { entries: toGrade.entries };
  if (plan.isAnonymous) console.error(`pseudonyms and real names: ${join(folder.path, PEOPLE_FILE)}`);
  const { isComplete, document } = sealed
    ? { isComplete: true, document: await correctSealedRun(folder, run.entries, sealed) }
    : await gradeWithProgress(
        { ...run, folder, carried, solution, timings, executor: await executorFor(folder, plan.workers, goVersion) },
        { languages, notesWithoutGo: plan.notesWithoutGo },
      );
  return { folder, after: document && gradedClass(folder, run.entries, document), isComplete, lastWarnings };
}

/** Tries the staff's solution. Undefined if there is none, or it has passed before. */
async function passedSolution(
  { trial: { solutions, passedDigest }, config, workers, out }: GradePlan,
  { spec, handout, goVersion }: ClassToGrade,
): Promise<SolutionRecord | undefined> {
  const trial = await trySolutions(solutions, {
    spec,
    config,
    handout,
    sandbox: isolationFor(spec, workers).sandbox,
    executorIn: (codeFolder) => executorFor({ spec, path: out.path, codeFolder, isTrial: true }, workers, goVersion),
    passedDigest,
  });
  return trial?.record;
}

/** Grades a class, shows the progress, and closes the executor. Ctrl-C stops in good order, so that the run can be resumed. */
async function gradeWithProgress(
  run: Pick<ClassRun, 'folder' | 'entries' | 'executor' | 'carried' | 'scrub' | 'timings' | 'solution'>,
  { languages, notesWithoutGo }: Pick<ClassToGrade, 'languages'> & Pick<GradePlan, 'notesWithoutGo'>,
): Promise<ClassRunEnd> {
  const { folder, executor } = run;
  if (!languages.includes('Go')) printNotes('note', notesWithoutGo);
  const onInterrupt = () => void executor.close();
  process.once('SIGINT', onInterrupt);
  const spinner = await terminalSpinner();
  let progress: GradeProgress | undefined;
  try {
    return await gradeIntoFolder({
      ...run,
      runBundled: async (earlier) =>
        languages.some((language) => language !== 'Go') ? runBundled(folder.spec, earlier) : undefined,
      onStart: (start) => {
        printStart(start, folder);
        progress = new GradeProgress(start, spinner);
      },
      onResult: (settled) => progress?.onResult(settled),
      onPlain: (left) => progress?.onPlain(left, run.entries),
    });
  } finally {
    progress?.finish();
    process.off('SIGINT', onInterrupt);
    await executor.close();
  }
}

function printStart({ units, settled, cutBytes }: ClassRunStart, folder: RunFolder): void {
  if (cutBytes > 0) console.error(`the journal ended in the middle of a line: its last ${cutBytes} bytes were cut off`);
  if (folder.spec.labsVersion !== labsVersion()) {
    printNotes('note', [
      `labs ${folder.spec.labsVersion} began this run; labs ${labsVersion()} has the same tests, and keeps its results`,
    ]);
  }
  if (settled < units) warnOfOldNode();
  const known = settled === 0 ? '' : `; ${settled} ${settled === 1 ? 'is' : 'are'} in its journal already`;
  console.error(`grading into ${shownPath(folder.path)}: ${units} ${units === 1 ? 'run' : 'runs'} to grade${known}`);
}

/** Brings the term up to date, and prints the grades and their changes. Returns the exit code. */
export async function concludePlan(plan: GradePlan, end: RunEnd): Promise<number> {
  const { term } = plan;
  const { folder, after, isComplete } = end;
  if (after === undefined) return isComplete ? printShard(folder) : printInterrupted(undefined, folder);
  const isRegrade = plan.source.kind === 'old run';
  if (isRegrade && !isComplete) {
    if (term === undefined) return printInterrupted(after.document, folder);
    console.error('interrupted: no grade has changed, and the same command resumes the regrade');
    return INTERRUPTED;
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
  return INTERRUPTED;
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
