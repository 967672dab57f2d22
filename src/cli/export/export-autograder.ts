import { basename, dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { makeEmptyFolder, makeFolder } from '../../base/make-folder.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { tarball, writeFiles, zip } from '../../class/autograders/archives.ts';
import {
  type AutograderFile,
  type AutograderParts,
  autolabAutograder,
  classroom50Autograder,
  gradescopeAutograder,
  HANDOUT_NAME,
} from '../../class/autograders/autograder.ts';
import { type AutograderSettings, autograderSettings } from '../../class/autograders/autograder-settings.ts';
import { carryScenarios } from '../../class/autograders/carry-scenarios.ts';
import { describeMachine, type GradingSystem, likelyMachine } from '../../class/autograders/describe-machine.ts';
import { describeRuntime } from '../../class/autograders/describe-runtime.ts';
import {
  describeTimeout,
  limitWarnings,
  PLATFORMS,
  sizeWarnings,
  timeoutSOf,
} from '../../class/autograders/platform-limits.ts';
import { withoutHiddenTests } from '../../class/autograders/without-hidden-tests.ts';
import { pinnedGo } from '../../class/executors/go-release.ts';
import { type HandoutPlace, readHandout } from '../../class/intake/staff-files.ts';
import { checkHandoutOptions } from '../../class/intake/take-handout.ts';
import { findSolutions } from '../../class/trials/find-solutions.ts';
import { describeHandout } from '../../class/trials/try-before-class.ts';
import { tryLocally } from '../../class/trials/try-locally.ts';
import { packTool } from '../../class/workspaces/pack-tool.ts';
import { OWN_COURSE } from '../../labs/courses/registry.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { PACKAGES_ARCHIVE, packCoursePackages } from '../../languages/typescript/build/course-packages.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { noteYear } from '../../round/plan/note-year.ts';
import { machineWithClock, openConfig } from '../../round/plan/open-config.ts';
import type { ConfigOptions } from '../../round/plan/options.ts';
import { parseCount } from '../../round/plan/parse-count.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { LAB_ENTRIES } from '../../runner/submission/lab-entries.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { isHidden, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { MachineName, Original } from '../../testkit/lab-test/original.ts';
import type { Presets } from '../../testkit/lab-test/policy.ts';
import { showTrial } from '../screens/grading/grade-progress.ts';

/** The staff's own Node may no longer get security fixes. This is the release with which `labs` is tested. */
const MAINTAINED_NODE = '26.15.1';

const ANOTHER_PLACE = 'name another place with --out';
const MINUTES_MAX = 1_440;

/** The options as commander delivers them. */
export interface AutograderOptions extends Omit<ConfigOptions, keyof Presets> {
  allowWeakerSandbox?: boolean;
  solution?: string;
  timeout?: string;
  out: string;
}

export const EXPORTS = { gradescope: exportGradescope, classroom50: exportClassroom50, autolab: exportAutolab };

async function exportGradescope(parts: readonly string[], options: AutograderOptions): Promise<void> {
  const { out } = options;
  makeFolder(dirname(out), ANOTHER_PLACE);
  const content = await zip(gradescopeAutograder(await autograderParts('gradescope', parts, options)));
  write(dirname(out), [{ path: basename(out), content }]);
  console.log(`Wrote ${out}. In Gradescope: Configure Autograder, Zip file upload.`);
}

async function exportClassroom50(parts: readonly string[], options: AutograderOptions): Promise<void> {
  makeEmptyFolder(options.out);
  const contents = await autograderParts('classroom50', parts, options);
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
  const { makefile, archive } = autolabAutograder(await autograderParts('autolab', parts, options));
  const content = await tarball(archive);
  write(options.out, [makefile, { path: 'autograde.tar', content }]);
  console.log(
    `Wrote ${options.out}. In Autolab: upload both files in the assignment's autograder settings; name its problems like the parts.`,
  );
}

async function autograderParts(
  system: GradingSystem,
  names: readonly string[],
  options: AutograderOptions,
): Promise<AutograderParts> {
  const { config: path, course, handout, studentFiles, realClock, solution } = options;
  const machine = machineWithClock(options.machine, realClock);
  const courseOf = () => findSubmission(process.cwd(), { labs: LAB_ENTRIES }).courseId;
  const request = { path, skipsOurs: true, course, courseOf, handout, studentFiles, machine, realClock, solution };
  const whole = autograderSettings(names, request);
  // Its job runs in the student's repository.
  const settings = system === 'classroom50' ? withoutHiddenTests(whole) : whole;
  const { config, assignment, parts, runs, written } = settings;
  const minutes =
    options.timeout === undefined ? PLATFORMS[system].minutes : parseCount('--timeout', options.timeout, MINUTES_MAX);
  const solutions = findSolutions(solution, config);
  checkHandoutOptions(
    solutions.map(({ path }) => path),
    options,
    config,
  );
  printNotes('warning', config.warnings);
  noteYear(parts, config);
  const planned = config.handout?.originals.filter(({ id }) => parts.includes(partOf(id)));
  printNotes('note', HANDOUTS.describeLeftOut(config.leftOut, planned));
  noteNoEffect(machine && planned === undefined, '--machine', 'without a handout');
  noteNoEffect(course && planned !== undefined, '--course', 'with a handout, whose tests are graded');
  // This computer's default is not passed on: the autograder runs on Linux, wherever it was exported.
  const named = machine || process.env.LABS_MACHINE ? HANDOUTS.machines.wanted(machine) : undefined;
  noteNoEffect(options.allowWeakerSandbox && planned === undefined, '--allow-weaker-sandbox', 'without a handout');
  const allowsWeakerSandbox = options.allowWeakerSandbox === true && planned !== undefined;
  const choice = { system, machine: named ?? written.machine, allowsWeakerSandbox };
  const aboutMachine = planned && describeMachine(choice, planned);
  const onItsMachine =
    planned && solutions.length > 0
      ? openConfig({ ...request, choice: { assignment }, machine: likelyMachine(choice) })
      : config;
  const trial = await tryLocally(solutions, parts, onItsMachine, showTrial);
  const files =
    config.handout && planned
      ? await handoutFiles(settings, config.handout, planned, { machine: named, isSolution: trial?.isHandoutSolved })
      : portsFiles(settings);
  console.log(describeParts(parts, config));
  if (aboutMachine !== undefined) {
    console.log(aboutMachine.text);
    printNotes('warning', aboutMachine.warnings);
  }
  const goVersion = acceptsGo(config, parts) ? pinnedGo() : undefined;
  console.log(describeRuntime(system, MAINTAINED_NODE, goVersion));
  console.log(describeTimeout(system, minutes));
  printNotes('warning', [...settings.warnings, ...withheldWarnings(system, settings)]);
  printNotes('warning', limitWarnings(system, { minutes, limits: runs.limits, solutionMs: trial?.gradingMs }));
  const budgetsMs = Object.values(trial?.record.budgetsMs ?? {});
  return {
    timeoutS: timeoutSOf(system, minutes),
    ...(budgetsMs.length > 0 && { refereeS: Math.max(...budgetsMs) / 1_000 }),
    ...files,
    parts,
    allowsWeakerSandbox,
    tool: packTool({ isForClass: true }),
    nodeVersion: MAINTAINED_NODE,
    goVersion,
  };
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

/** @throws LabsError if no test is left. A platform would take a report without tests for a score of 0. */
function withheldWarnings(system: GradingSystem, { config, parts }: AutograderSettings): string[] {
  if (system === 'gradescope' || (config.hiddenVisibility ?? 'visible') === 'visible') return [];
  const tests = parts.flatMap((id) => gradedPart(id, config).tests);
  const withheld = tests.filter(({ id }) => config.course.tests.some((test) => test.id === id && isHidden(test)));
  if (withheld.length === 0) return [];
  const points = sumPoints(withheld.map((test) => test.points));
  const message = `only Gradescope can withhold verdicts, so this autograder’s reports and scores leave out the hidden tests, which have ${points} of the points`;
  const hint = 'run `labs grade` for the final grades, or remove "hiddenVisibility" from the config';
  if (withheld.length === tests.length) throw new LabsError('no-points', `${message}; no test is left`, { hint });
  return [`${message}; ${hint}`];
}

type CourseFiles = Pick<AutograderParts, 'config' | 'handout' | 'packages' | 'scenarios'>;

/** The config for our own tests, with the year. A file may also leave the year to each student's handout. */
function portsFiles({ config, written, parts }: AutograderSettings): CourseFiles {
  const { path, course, isCourseAssumed, packages } = config;
  const isSettled = path !== undefined && (isCourseAssumed || (written.course ?? OWN_COURSE) === course.id);
  const keys = { ...(!isSettled && { course: course.id }), ...(packages && { packages: PACKAGES_ARCHIVE }) };
  const carried = carryScenarios(config, parts);
  return {
    config: configWith(written, { ...keys, ...carried?.keys }),
    ...(carried && { scenarios: carried.files }),
    ...(packages && { packages: packCoursePackages(packages) }),
  };
}

/** The staff's files with their modules, and a config that names their place in the autograder. */
async function handoutFiles(
  { config, written }: AutograderSettings,
  handout: HandoutPlace,
  tests: readonly Original[],
  { machine, isSolution }: { machine: MachineName | undefined; isSolution: boolean | undefined },
): Promise<CourseFiles> {
  const { files, layout } = readHandout(handout);
  describeHandout(handout);
  const packages = tests.map((test) => test.package);
  const modules = await HANDOUTS.files.modulesToCarry(handout.folder, packages);
  for (const complaint of modules.complaints)
    printNotes('warning', [`the autograder lacks a module that go.mod requires: ${complaint}`]);
  // The handout's copies of the students' files only tell where a submission's files belong.
  const emptied = layout.sources.flatMap(([path, name]) =>
    isSolution && matchesGlobs(layout.studentFiles, path) ? [[path, Buffer.from(`package ${name}\n`)] as const] : [],
  );
  if (isSolution)
    printNotes('note', [
      'the handout is a solution, so the students’ files in it are exported without their code; with starter code, jobs would start sooner',
    ]);
  const unchecked = [...files.keys()].filter((path) => matchesGlobs(layout.studentFiles, path));
  if (!isSolution && unchecked.length > 0)
    printNotes('note', [
      `${isSolution === undefined ? 'without --solution, labs does not try the handout' : 'the handout does not pass every test'}, so the students’ files in it are exported with their code: make sure that this is starter code`,
    ]);
  const carried = [...modules.files].map(
    ([path, content]) => [`${HANDOUTS.files.modulesFolder}/${path}`, content] as const,
  );
  return {
    config: configWith(written, {
      handout: HANDOUT_NAME,
      packages: undefined,
      studentFiles: layout.studentFiles,
      ...(machine && { machine }),
      realClock: config.realClock,
    }),
    handout: new Map([...files, ...emptied, ...carried]),
  };
}

function configWith(written: object, keys: object): string {
  return `${JSON.stringify({ ...written, ...keys }, null, 2)}\n`;
}

/** Our own labs name no languages, and accept both. */
function acceptsGo({ course }: LoadedConfig, parts: readonly string[]): boolean {
  return course.tests.some(({ id, entry }) => parts.includes(partOf(id)) && (entry.languages?.includes('go') ?? true));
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
