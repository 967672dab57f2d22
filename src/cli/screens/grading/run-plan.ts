import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { labsVersion } from '../../../base/labs-version.ts';
import { shownPath } from '../../../base/paths.ts';
import { printNotes } from '../../../base/print-notes.ts';
import type { GradedClass } from '../../../class/grades/mark-changes.ts';
import { takeHandout } from '../../../class/intake/take-handout.ts';
import { takePackages } from '../../../class/intake/take-packages.ts';
import type { ClassToGrade, GradePlan, Remarks } from '../../../class/plan/grade-plan.ts';
import { readClass, readCorrections } from '../../../class/plan/read-class.ts';
import { executorFor, isolationFor } from '../../../class/plan/workers.ts';
import type { SolutionRecord } from '../../../class/record/journal-record.ts';
import { readDropped, writeDropped } from '../../../class/run/dropped-file.ts';
import {
  type ClassRun,
  type ClassRunEnd,
  type ClassRunStart,
  gradeIntoFolder,
} from '../../../class/run/grade-into-folder.ts';
import { correctSealedRun, gradedClass } from '../../../class/run/graded-class.ts';
import { makeAnonymous, PEOPLE_FILE } from '../../../class/run/private-names.ts';
import { RunFolder, whileLocked } from '../../../class/run/run-folder.ts';
import { runBundled } from '../../../class/trials/run-bundled.ts';
import { tryBeforeClass } from '../../../class/trials/try-before-class.ts';
import { trySolutions } from '../../../class/trials/try-solution.ts';
import { warnOfOldNode } from '../../node-support.ts';
import { terminalSpinner } from '../../spinner.ts';
import { GradeProgress, SHOW_READING, showTrial } from './grade-progress.ts';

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
    const read = await (source.kind === 'corrections'
      ? readCorrections(placed, source)
      : readClass(placed, source, SHOW_READING));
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
  writeDropped(folder, source.kind === 'old run' ? readDropped(source.folder) : (toGrade.dropped ?? []));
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
    onTrial: showTrial,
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
