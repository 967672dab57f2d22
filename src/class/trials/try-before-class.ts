import { listNames } from '../../base/first-names.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { printNotes } from '../../base/print-notes.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { printWait } from '../../round/load-code.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { installedGo } from '../executors/go-release.ts';
import { type HandoutPlace, readHandout } from '../intake/staff-files.ts';
import { courseOfSpec, type GradeSpec, handoutIn } from '../record/grade-spec.ts';

const TOLD_MAX = 20;

/** Shows what `labs` has made of a handout, for the staff to check. */
export function describeHandout(handout: HandoutPlace): void {
  const { files, dropped, layout } = readHandout(handout);
  const replaced = [...files.keys()].filter((path) => matchesGlobs(layout.studentFiles, path));
  const told = (paths: readonly string[]) => listNames(paths, TOLD_MAX);
  printNotes('note', [
    ...(replaced.length > 0 ? [`students can replace these files of the handout: ${told(replaced)}`] : []),
    ...(dropped.length > 0 ? [`the tests run without these files of the handout: ${told(dropped)}`] : []),
  ]);
}

/**
 * Builds the tests of a new run with the handout's own code. That also downloads and compiles its modules for the whole class.
 *
 * @throws LabsError if the staff's files have an error that no student's code could mend.
 */
export async function tryBeforeClass(spec: GradeSpec, config: LoadedConfig, sandbox: Sandbox): Promise<void> {
  const folder = config.handout?.folder;
  const handout = folder && handoutIn(spec, () => folder);
  if (!handout) return;
  describeHandout(handout);
  // With a queue, only the workers need Go.
  if (installedGo() === undefined) return;
  const options = {
    sandbox,
    isRace: spec.race,
    isInstrumented: spec.race === true || spec.raceSeed !== undefined,
    onWait: printWait,
  };
  for (const entry of new Set(courseOfSpec(spec).tests.map((test) => test.entry))) {
    const error = await HANDOUTS.tryOut(handout, entry, options);
    if (error === undefined) continue;
    printNotes('warning', [
      `the handout’s own code does not compile with its tests: ${error}. A submission whose only errors are in your files will need review; to avoid that, put your solution into the handout`,
    ]);
  }
}
