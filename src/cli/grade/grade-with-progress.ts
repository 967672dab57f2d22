import { join } from 'node:path';
import chalk from 'chalk';
import { EXIT } from '../../base/exit-code.ts';
import { labsVersion } from '../../base/labs-version.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { Executor } from '../../class/executors/executor.ts';
import { LocalExecutor } from '../../class/executors/local-executor.ts';
import type { ClassDocument } from '../../class/grades/class-document.ts';
import { classText } from '../../class/grades/class-text.ts';
import { classWarnings } from '../../class/grades/class-warnings.ts';
import { changesText, type GradedClass } from '../../class/grades/mark-changes.ts';
import { lookAtCode } from '../../class/intake/class-code.ts';
import { Connection } from '../../class/queue/connect.ts';
import { QueueExecutor } from '../../class/queue/queue-executor.ts';
import type { GradeSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { type ClassRun, type ClassRunStart, gradeIntoFolder } from '../../class/run/grade-into-folder.ts';
import { gradedClass } from '../../class/run/graded-class.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { runBundled } from '../../class/trials/run-bundled.ts';
import { requireIsolation } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import type { ConfigOptions } from '../../plan/options.ts';
import { parseJobs } from '../../plan/parse-count.ts';
import { judge } from '../../report/judgement.ts';
import { warnOfOldNode } from '../node-support.ts';
import { terminalSpinner } from '../spinner.ts';
import type { Conclusion } from './conclude-run.ts';
import { GradeProgress } from './grade-progress.ts';

/** Options of the commands that run a class, as commander delivers them. */
export interface ClassOptions extends ConfigOptions {
  secretFile?: string;
  solution?: string;
  jobs?: string;
  strictIsolation?: boolean;
  allowWeakerJail?: boolean;
  redis?: string;
  reporter: string;
}

/** The exit code with which a shell reports a process that SIGINT has ended. */
export const INTERRUPTED = 130;

export function hostOf({ strictIsolation }: ClassOptions): GradeSpec['host'] {
  return strictIsolation ? 'process-per-node' : 'process';
}

/**
 * Grades a class, shows the progress, and prints the results. Ctrl-C stops in good order, so that the run can be
 * resumed. Returns the exit code.
 */
export async function gradeWithProgress({
  folder,
  options,
  conclude,
  goVersion,
  ...run
}: Pick<ClassRun, 'folder' | 'entries' | 'carried' | 'scrub' | 'timings' | 'solution'> & {
  options: ClassOptions;
  /** The release of Go that the workers of a queue need; absent for a run that has none yet. */
  goVersion?: string | undefined;
  /** Called with the grades, also those of an interrupted run. Undefined: they do not count. */
  conclude: (after: GradedClass, isComplete: boolean) => Promise<Conclusion | undefined>;
}): Promise<number> {
  const executor = await executorFor(folder, options, goVersion);
  const isInGo = (entry: ClassEntry) => lookAtCode(entry, folder.codeFolder, ({ language }) => language === 'Go');
  noteNoEffect(options.race && !run.entries.some(isInGo), '--race', 'without a submission in Go');
  const onInterrupt = () => void executor.close();
  process.once('SIGINT', onInterrupt);
  const spinner = await terminalSpinner();
  let progress: GradeProgress | undefined;
  try {
    const { isComplete, document } = await gradeIntoFolder({
      ...run,
      folder,
      executor,
      runBundled: async (earlier) =>
        run.entries.some((entry) => isInGo(entry) === false) ? runBundled(folder.spec, earlier) : undefined,
      onStart: (start) => {
        printStart(start, folder);
        progress = new GradeProgress(start, spinner);
      },
      onResult: (settled) => progress?.onResult(settled),
      onPlain: (left) => progress?.onPlain(left, run.entries),
    });
    progress?.finish();
    if (document === undefined) return isComplete ? printShard(folder) : printInterrupted(undefined, folder);
    const end = await conclude(gradedClass(folder, run.entries, document), isComplete);
    if (end === undefined) return INTERRUPTED;
    if (isComplete) return printEnd(end, options);
    if (end.changes?.length) console.error(changesText(end.changes));
    return printInterrupted(end.document, folder);
  } finally {
    progress?.finish();
    process.off('SIGINT', onInterrupt);
    await executor.close();
  }
}

/**
 * The isolation in which this machine reads, builds and runs submissions. With a queue it only reads them, in the best
 * sandbox that it has.
 *
 * @throws LabsError when the sandbox lacks something, unless the person has allowed that.
 */
export function isolationFor({ limits }: Pick<GradeSpec, 'limits'>, options: ClassOptions): ProcessIsolation {
  const { strictIsolation: isStrict = false, allowWeakerJail = false, redis } = options;
  return requireIsolation({ limits, isStrict, allowWeaker: allowWeakerJail || redis !== undefined });
}

/** The executor of a class run: processes of this machine, or the workers of a queue. */
export async function executorFor(
  folder: Pick<RunFolder, 'spec' | 'codeFolder' | 'path'> & { isTrial?: boolean },
  options: ClassOptions,
  goVersion: string | undefined,
): Promise<Executor> {
  const folderOf = (digest: string) => join(folder.codeFolder, digest);
  if (options.redis !== undefined) {
    const connection = await Connection.open(options.redis);
    noteNoEffect(options.jobs, '--jobs', 'with --redis: give it to `labs worker`');
    noteNoEffect(options.allowWeakerJail, '--allow-weaker-sandbox', 'with --redis: give it to `labs worker`');
    const onWaiting = (reason: string) => console.error(reason);
    const { spec, path: runPath, isTrial = false } = folder;
    return new QueueExecutor({ connection, spec, folderOf, runPath, isTrial, goVersion, onWaiting });
  }
  const isolation = isolationFor(folder.spec, options);
  const jobs = parseJobs(options.jobs);
  return new LocalExecutor({ spec: folder.spec, folderOf, jobs, isolation });
}

function printStart({ units, settled, cutBytes, changes }: ClassRunStart, folder: RunFolder): void {
  if (cutBytes > 0) console.error(`the journal ended in the middle of a line: its last ${cutBytes} bytes were cut off`);
  printNotes('note', changes);
  if (folder.spec.labsVersion !== labsVersion()) {
    printNotes('note', [
      `labs ${folder.spec.labsVersion} began this run; labs ${labsVersion()} has the same tests, and keeps its results`,
    ]);
  }
  if (settled < units) warnOfOldNode();
  const known = settled === 0 ? '' : `; ${settled} ${settled === 1 ? 'is' : 'are'} in its journal already`;
  console.error(`grading into ${shown(folder)}: ${units} ${units === 1 ? 'run' : 'runs'} to grade${known}`);
}

function printShard({ shard, path }: RunFolder): number {
  console.log(`shard ${shard?.index} of ${shard?.count} is complete: ${shown(path)}`);
  console.log('labs merge-reports joins the folders of all shards');
  return EXIT.passed;
}

function printInterrupted(document: ClassDocument | undefined, folder: RunFolder): number {
  if (document === undefined) console.error(`interrupted: the results so far are in ${shown(folder)}`);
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
  { reporter }: Pick<ClassOptions, 'reporter'>,
): number {
  // The stored advice cannot name the folder, which may move.
  const withFolder = (text: string) =>
    text.replaceAll(/(?<=`labs \w+ (?:--out )?)RUN\b/g, () => shellWord(shown(folder)));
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
  return `${shown(join(path, 'grades.json'))}, grades.csv, report/index.html`;
}

function shown(place: RunFolder | string): string {
  return shownPath(typeof place === 'string' ? place : place.path);
}
