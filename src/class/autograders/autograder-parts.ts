import { matchesGlobs } from '../../base/globs.ts';
import { printNotes } from '../../base/print-notes.ts';
import { OWN_COURSE } from '../../labs/courses/registry.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { PACKAGES_ARCHIVE, packCoursePackages } from '../../languages/typescript/build/course-packages.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { MachineName, Original } from '../../testkit/lab-test/original.ts';
import { pinnedGo } from '../executors/go-release.ts';
import { type HandoutPlace, readHandout } from '../intake/staff-files.ts';
import { describeHandout } from '../trials/try-before-class.ts';
import type { Trial } from '../trials/try-solution.ts';
import { packTool } from '../workspaces/pack-tool.ts';
import { type AutograderParts, HANDOUT_NAME } from './autograder.ts';
import type { AutograderSettings } from './autograder-settings.ts';
import { carryScenarios } from './carry-scenarios.ts';
import type { AutograderPlan, PlannedMachine } from './plan-autograder.ts';
import { timeoutSOf } from './platform-limits.ts';

/** The staff's own Node may no longer get security fixes. This is the release with which `labs` is tested. */
const MAINTAINED_NODE = '26.15.1';

/** Collects the contents of an autograder. @param trial undefined if no solution has been tried. */
export async function autograderParts(
  plan: AutograderPlan,
  { named }: PlannedMachine,
  trial: Trial | undefined,
): Promise<AutograderParts> {
  const { system, minutes, config, parts, originals, allowsWeakerSandbox } = plan;
  const files =
    config.handout && originals
      ? await handoutFiles(plan, config.handout, originals, { machine: named, isSolution: trial?.isHandoutSolved })
      : portsFiles(plan);
  const budgetsMs = Object.values(trial?.record.budgetsMs ?? {});
  return {
    timeoutS: timeoutSOf(system, minutes),
    ...(budgetsMs.length > 0 && { refereeS: Math.max(...budgetsMs) / 1_000 }),
    ...files,
    parts,
    allowsWeakerSandbox,
    tool: packTool({ isForClass: true }),
    nodeVersion: MAINTAINED_NODE,
    goVersion: acceptsGo(config, parts) ? pinnedGo() : undefined,
  };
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
