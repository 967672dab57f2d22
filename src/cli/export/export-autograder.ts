import { basename, dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { makeEmptyFolder, makeFolder } from '../../base/make-folder.ts';
import { printNotes } from '../../base/print-notes.ts';
import { tarball, writeFiles, zip } from '../../class/autograders/archives.ts';
import {
  type AutograderFile,
  type AutograderParts,
  autolabAutograder,
  classroom50Autograder,
  gradescopeAutograder,
} from '../../class/autograders/autograder.ts';
import { autograderParts } from '../../class/autograders/autograder-parts.ts';
import type { GradingSystem } from '../../class/autograders/describe-machine.ts';
import { describeRuntime } from '../../class/autograders/describe-runtime.ts';
import {
  type AutograderOptions,
  planAutograder,
  planMachine,
  withheldWarnings,
} from '../../class/autograders/plan-autograder.ts';
import { describeTimeout, limitWarnings, sizeWarnings } from '../../class/autograders/platform-limits.ts';
import { tryLocally } from '../../class/trials/try-locally.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { noteYear } from '../../round/plan/note-year.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { showTrial } from '../screens/grading/grade-progress.ts';

const ANOTHER_PLACE = 'name another place with --out';

export const EXPORTS = { gradescope: exportGradescope, classroom50: exportClassroom50, autolab: exportAutolab };

async function exportGradescope(parts: readonly string[], options: AutograderOptions): Promise<void> {
  const { out } = options;
  makeFolder(dirname(out), ANOTHER_PLACE);
  const content = await zip(gradescopeAutograder(await prepare('gradescope', parts, options)));
  write(dirname(out), [{ path: basename(out), content }]);
  console.log(`Wrote ${out}. In Gradescope: Configure Autograder, Zip file upload.`);
}

async function exportClassroom50(parts: readonly string[], options: AutograderOptions): Promise<void> {
  makeEmptyFolder(options.out);
  const contents = await prepare('classroom50', parts, options);
  const files = classroom50Autograder(contents);
  write(options.out, files);
  printNotes('warning', sizeWarnings('classroom50', files));
  if (contents.handout !== undefined)
    printNotes('warning', [
      'the job runs in the student’s repository, so students can get at every file of the handout: export one without your solution',
    ]);
  console.log(`Wrote ${options.out}. Copy it to CLASSROOM/autograders/ASSIGNMENT of the classroom's repository.`);
}

async function exportAutolab(parts: readonly string[], options: AutograderOptions): Promise<void> {
  makeEmptyFolder(options.out);
  const { makefile, archive } = autolabAutograder(await prepare('autolab', parts, options));
  const content = await tarball(archive);
  write(options.out, [makefile, { path: 'autograde.tar', content }]);
  console.log(
    `Wrote ${options.out}. In Autolab: upload both files in the assignment's autograder settings; name its problems like the parts.`,
  );
}

/** Plans an autograder, tries the staff's solutions, and says what it is going to do. */
async function prepare(
  system: GradingSystem,
  names: readonly string[],
  options: AutograderOptions,
): Promise<AutograderParts> {
  const plan = planAutograder(system, names, options);
  const { config, parts, minutes, runs } = plan;
  printNotes('warning', config.warnings);
  noteYear(parts, config);
  printNotes('note', plan.notes);
  const machine = planMachine(plan);
  const trial = await tryLocally(plan.solutions, parts, machine.config, showTrial);
  const contents = await autograderParts(plan, machine, trial);
  console.log(describeParts(parts, config));
  if (machine.about !== undefined) {
    console.log(machine.about.text);
    printNotes('warning', machine.about.warnings);
  }
  console.log(describeRuntime(system, contents.nodeVersion, contents.goVersion));
  console.log(describeTimeout(system, minutes));
  printNotes('warning', [...plan.warnings, ...withheldWarnings(plan)]);
  printNotes('warning', limitWarnings(system, { minutes, limits: runs.limits, solutionMs: trial?.gradingMs }));
  return contents;
}

function describeParts(ids: readonly string[], config: LoadedConfig): string {
  const { course, handout } = config;
  const parts = course.parts.filter(({ id }) => ids.includes(id));
  const width = Math.max(...ids.map(({ length }) => length));
  const rows = parts.map(({ id, name }) => {
    const { points, tests } = gradedPart(id, config);
    const worth = `${points} ${points === 1 ? 'point' : 'points'} in ${tests.length} ${tests.length === 1 ? 'test' : 'tests'}`;
    return `  ${id.padEnd(width)}  ${handout ? '' : `${name}, `}${worth}`;
  });
  return [`The autograder grades these parts of ${handout ? 'the handout' : course.name}:`, ...rows].join('\n');
}

function write(folder: string, files: readonly AutograderFile[]): void {
  try {
    writeFiles(folder, files);
  } catch (cause) {
    throw new LabsError(
      'bad-output',
      `cannot write ${join(folder, files[0]?.path ?? '')}: ${(cause as Error).message}`,
      {
        hint: ANOTHER_PLACE,
        cause,
      },
    );
  }
}
