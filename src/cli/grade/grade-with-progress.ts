import { labsVersion } from '../../base/labs-version.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import { lookAtCode } from '../../class/intake/class-code.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import {
  type ClassRun,
  type ClassRunEnd,
  type ClassRunStart,
  gradeIntoFolder,
} from '../../class/run/grade-into-folder.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { runBundled } from '../../class/trials/run-bundled.ts';
import { warnOfOldNode } from '../node-support.ts';
import { terminalSpinner } from '../spinner.ts';
import { GradeProgress } from './grade-progress.ts';

/** The exit code with which a shell reports a process that SIGINT has ended. */
export const INTERRUPTED = 130;

/** Grades a class, shows the progress, and closes the executor. Ctrl-C stops in good order, so that the run can be resumed. */
export async function gradeWithProgress(
  run: Pick<ClassRun, 'folder' | 'entries' | 'executor' | 'carried' | 'scrub' | 'timings' | 'solution'>,
  notesWithoutGo: readonly string[],
): Promise<ClassRunEnd> {
  const { folder, executor } = run;
  const isInGo = (entry: ClassEntry) => lookAtCode(entry, folder.codeFolder, ({ language }) => language === 'Go');
  if (notesWithoutGo.length > 0 && !run.entries.some(isInGo)) printNotes('note', notesWithoutGo);
  const onInterrupt = () => void executor.close();
  process.once('SIGINT', onInterrupt);
  const spinner = await terminalSpinner();
  let progress: GradeProgress | undefined;
  try {
    return await gradeIntoFolder({
      ...run,
      runBundled: async (earlier) =>
        run.entries.some((entry) => isInGo(entry) === false) ? runBundled(folder.spec, earlier) : undefined,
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
