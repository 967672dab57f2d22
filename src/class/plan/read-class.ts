import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { type Course, entriesOf } from '../../labs/courses/course.ts';
import { YEARS } from '../../labs/courses/years.ts';
import { isTooOld } from '../../languages/go/release/versions.ts';
import type { MitHandout } from '../../languages/handouts.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { allowsCache } from '../../round/plan/allows-cache.ts';
import { labTreeOf } from '../../round/plan/workspace.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { isPortOf } from '../../testkit/lab-test/lab-test.ts';
import { installedGo, needsGoIn } from '../executors/go-release.ts';
import {
  ClassCode,
  courseOfClass,
  hiddenSourceWarnings,
  languagesOf,
  withSlowness,
  withStubs,
} from '../intake/class-code.ts';
import { type CollectOptions, collectClass } from '../intake/collect-class.ts';
import { takeHandout } from '../intake/take-handout.ts';
import { takePackages } from '../intake/take-packages.ts';
import { type Adjustments, withAdjustments } from '../people/adjustments.ts';
import { requireOneStoredAssignment } from '../people/people-in-table.ts';
import type { ClassResults } from '../record/class-results.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { openUnits } from '../record/needed-units.ts';
import { labsOfSpec, unitsOf } from '../record/units.ts';
import { idsByPseudonym } from '../run/private-names.ts';
import type { ClassToGrade, Corrections, GradePlan, Intake, Remarks, Submissions } from './grade-plan.ts';

/** Hears how the reading of a class goes. */
export interface ReadingListener {
  /** Is called only if there is code to read. */
  onStart(): Promise<void>;
  onProgress(read: number, all: number): void;
  onEnd(): void;
}

/** Reads the submissions into the plan's folder, and joins them with the students that the run has already. */
export async function readClass(
  plan: GradePlan,
  source: Submissions,
  listener: ReadingListener,
): Promise<ClassToGrade & Remarks> {
  const { config, out } = plan;
  const { stored, hasCode } = source;
  const codeFolder = join(out.path, 'code');
  const ofPackages = takePackages(config, codeFolder, { keepsResults: (stored?.units.length ?? 0) > 0 });
  const handout = takeHandout(plan.spec, config, codeFolder);
  if (hasCode) await listener.onStart();
  const collected = await collectClass({
    ...collectOptions(plan, source.intake),
    gradedLabs: hasCode ? possibleLabs(plan.spec, source) : undefined,
    layout: handout?.layout,
    onProgress: listener.onProgress,
  }).finally(listener.onEnd);
  const code = new ClassCode(codeFolder);
  const course = plan.spec.handout ? undefined : courseOfClass(collected.entries, code);
  const rules = known(source.rules.get(course), `rules for the course ${course}`);
  if (rules instanceof LabsError) throw rules;
  const { spec } = rules;
  const examined = withStubs(withSlowness(collected.entries, code), codeFolder, {
    spec,
    before: plan.before?.entries ?? [],
    courseLabs: entriesOf(config.course),
  });
  const { entries, warnings: ofAdjustments } = adjustedClass(examined, source.adjustments, { spec, out });
  const { goVersion, notes = [] } = stored ? goOfRun(plan, stored, entries) : {};
  const warnings = [
    ...ofPackages,
    ...collected.warnings,
    ...ofAdjustments,
    ...(hasCode ? hiddenSourceWarnings(entries, codeFolder) : []),
    ...portsWarnings(spec, entries, code),
    ...rules.warnings,
  ];
  const remarks = { notes: [...rules.notes, ...notes], warnings, lastWarnings: warnings };
  const { dropped } = collected;
  return { spec, entries, dropped, languages: languagesOf(entries, code), handout, goVersion, ...remarks };
}

/** Applies the staff's tables to the students of a sealed run. It looks at no code. */
export async function readCorrections(plan: GradePlan, source: Corrections): Promise<ClassToGrade & Remarks> {
  const collected = await collectClass(collectOptions(plan, source.intake));
  const { entries, warnings } = adjustedClass(collected.entries, source.adjustments, plan);
  const remarks = { notes: source.notes, warnings: [], lastWarnings: [...collected.warnings, ...warnings] };
  const { dropped } = collected;
  return { spec: plan.spec, entries, dropped, languages: [], handout: undefined, goVersion: undefined, ...remarks };
}

function collectOptions({ spec, out, workers }: GradePlan, intake: Intake): CollectOptions {
  return {
    ...intake,
    policy: spec.latePolicy,
    entries: spec.entries,
    labs: entriesOf(courseOfSpec(spec)),
    codeFolder: join(out.path, 'code'),
    jobs: workers.jobs,
    usesCache: allowsCache({}),
  };
}

function adjustedClass(
  entries: readonly ClassEntry[],
  adjustments: readonly Adjustments[],
  { spec, out }: Pick<GradePlan, 'spec' | 'out'>,
): ReturnType<typeof withAdjustments> {
  const adjusted = withAdjustments(entries, adjustments, { spec, pseudonyms: idsByPseudonym(out.path) });
  if (spec.assignment === undefined) requireOneStoredAssignment(adjusted.entries);
  return adjusted;
}

/** The labs that may be graded. In a new run, the class's handouts may still give the parts' numbers another meaning. */
function possibleLabs(spec: GradeSpec, { stored, rules }: Submissions): LabEntry[] {
  const isOpen = stored === undefined && spec.handout === undefined && spec.latePolicy !== null;
  const ofYears = isOpen ? YEARS.flatMap(({ id }) => rules.get(id) ?? []) : [];
  const others = ofYears.flatMap((each) => (each instanceof LabsError ? [] : each.spec));
  return [spec, ...others].flatMap(labsOfSpec);
}

/**
 * The release of Go with which a run goes on; undefined if it has none yet.
 *
 * @throws LabsError if this machine would judge the rest of the class with another one.
 */
export function goOfRun(
  { spec, out, workers }: Pick<GradePlan, 'spec' | 'out' | 'workers'>,
  results: ClassResults,
  entries: readonly ClassEntry[],
): { goVersion?: string | undefined; notes?: string[] } {
  const { goVersions } = results;
  const [kept] = goVersions;
  const installed = kept === undefined ? undefined : installedGo();
  if (installed === undefined || goVersions.includes(installed)) return { goVersion: installed ?? kept };
  const difference = `the run was graded with Go ${goVersions.join(' and ')}, but this machine has Go ${installed}`;
  results.forgetUndecided();
  const open = openUnits(spec, unitsOf(spec, entries), results);
  // No worker of a queue can have such a release, either.
  const isGone = goVersions.every(isTooOld);
  if (
    (isGone || workers.redis === undefined) &&
    open.some(needsGoIn(spec, (digest) => join(out.path, 'code', digest)))
  ) {
    const remedy = out.shard === undefined ? '`labs regrade RUN` grades everybody' : '--fresh grades the shard';
    const toGoOn = isGone
      ? `labs no longer works with Go ${kept}`
      : `put GOTOOLCHAIN=go${kept} before the command, or install that release`;
    throw new LabsError('other-go', `${difference}, which may judge the same code differently`, {
      hint: `${toGoOn}; ${remedy} again with Go ${installed}`,
    });
  }
  return { goVersion: kept, notes: [`${difference}; the run keeps its release`] };
}

/** Warnings for a class that is graded with our ports, if they do not fit the handout of most, or leave out somebody's code. */
function portsWarnings(spec: GradeSpec, entries: readonly ClassEntry[], code: ClassCode): string[] {
  const course = courseOfSpec(spec);
  if (!/^\d+$/.test(course.id)) return [];
  const labs = labsOfSpec(spec).map(({ name }) => name);
  const withCode = entries.filter(({ digest }) => digest !== '');
  // What only a few students have is their own.
  const ofMost = (look: (labTree: MitHandout | undefined, folder: string) => string[]) => {
    const found = code.lookAtEach(withCode, (each) => look(labTreeOf(each), each.folder));
    const all = found.flatMap((texts) => [...new Set(texts)]);
    return [...groupBy(all, (text) => text)].flatMap(([text, { length }]) =>
      2 * length > withCode.length ? text : [],
    );
  };
  const unknown = ofMost((labTree, folder) =>
    labTree === undefined
      ? HANDOUTS.glanceAtTests(folder)
      : labs.flatMap((lab) => testsWithoutPorts(labTree, lab, course)),
  );
  // The tester of MapReduce differs by the year, and ours adapts to it.
  const misfits = ofMost((labTree) =>
    labs.flatMap((lab) => {
      const misfit = labTree && lab !== 'mapreduce' && labTree.contains(lab) && labTree.misfitOf(lab);
      return misfit ? `${misfit.text}${misfit.getsZeros ? ', for which our tests pass zero values' : ''}` : [];
    }),
  );
  const hasOwnMain = (labTree: MitHandout | undefined) => labTree !== undefined && labTree.unknownMains().length > 0;
  const ownMains = code.lookAtEach(labs.includes('mapreduce') ? withCode : [], (each) => hasOwnMain(labTreeOf(each)));
  const withMains = withCode.filter((_, place) => ownMains[place]).map(({ id }) => id);
  const names = listNames(unknown);
  return [
    ...(names === '' ? [] : [`most submissions have tests that labs does not know, and does not grade: ${names}`]),
    ...misfits.map((text) => `in most submissions, ${text}, so correct code may fail`),
    ...(withMains.length === 0
      ? []
      : [
          `our tests of MapReduce run their own main programs instead of those of ${listNames(withMains)}, which differ from MIT’s`,
        ]),
  ].map((text) => `${text}; --handout DIR grades with the tests in your handout`);
}

function testsWithoutPorts(labTree: MitHandout, lab: string, { tests }: Course): string[] {
  const ports = tests.filter(({ entry }) => entry.name === lab);
  return labTree.testsOf(lab).filter((name) => !ports.some((port) => isPortOf(port, name)));
}
