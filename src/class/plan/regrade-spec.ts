import { isDeepStrictEqual } from 'node:util';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import { differencesOf } from '../grades/differences.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { RunFolder } from '../run/run-folder.ts';
import { keptSettings } from './grade-spec-for.ts';
import type { RegradeOptions } from './regrade-options.ts';

/**
 * The spec of a run that is graded again. The late policy stays that of the old run until somebody asks for another. So do
 * points, seeds, rule and waivers if only some students are named, because the others' marks must stay.
 *
 * @param today the spec that the config gives.
 * @throws LabsError if `--recount` meets a single deadline that may be that of another lab.
 */
export function regradeSpec(
  { old, today, config }: { old: GradeSpec; today: GradeSpec; config: LoadedConfig },
  options: RegradeOptions,
): { spec: GradeSpec; warnings: string[] } {
  const { recount } = options;
  const keepsPoints = keepsPolicy(options);
  const { usualSeeds: _, scenarios: __, waive: ___, ...rest } = today;
  const { parts, seeds, usualSeeds, heldOut, rule } = old;
  const { timeoutS } = config;
  const originals = (old.handout?.originals ?? []).map((original) => {
    const hasRealClock = today.handout?.originals.find(({ id }) => id === original.id)?.hasRealClock;
    return { ...original, ...(timeoutS && { timeoutS }), ...(hasRealClock && { hasRealClock }) };
  });
  const ungraded = today.handout?.ungraded;
  const latePolicy = (whosePolicy(old, today, config, options) === 'run' ? old : today).latePolicy;
  const current = {
    ...(keepsPoints ? { ...rest, parts, seeds, ...(usualSeeds && { usualSeeds }), heldOut, rule } : today),
    ...(keepsPoints && old.handout && { handout: { ...old.handout, originals, ...(ungraded && { ungraded }) } }),
    ...(keepsPoints && old.scenarios && { scenarios: old.scenarios }),
    ...(keepsPoints && old.waive && { waive: old.waive }),
    ...(keepsPoints && old.withheld && { withheld: old.withheld }),
    ...(options.ignoresConfig && { course: old.course, limits: old.limits, hints: old.hints, entries: old.entries }),
    latePolicy,
  };
  const keepsMarks = recount && old.edition !== today.edition;
  const spec = keepsMarks ? sealedSpec(old, current) : current;
  const remedy = isDeepStrictEqual(spec.latePolicy, today.latePolicy) ? '--recount' : '--recount --late-policy config';
  const isSame = keepsMarks || isDeepStrictEqual(spec, today) || options.latePolicy === 'run' || options.ignoresConfig;
  const warnings = isSame ? [] : keptSettings(spec, today, `${remedy} applies those to everybody`);
  if (old.latePolicy !== null && spec.latePolicy === null)
    warnings.push(
      `the run has a late policy, but ${config.path ?? 'the default config'} has none, so there is no late penalty now`,
    );
  const hides = (run: GradeSpec): boolean => run.handout?.hasHidden ?? courseOfSpec(run).tests.some(isHidden);
  if (hides(old) && !hides(spec))
    warnings.push(
      `the run has hidden tests, but ${config.path ?? 'the default config'} hides none, so the students’ pages now show their failures`,
    );
  else if (old.withheld?.length && spec.withheld === undefined)
    warnings.push(
      `the run withholds the verdicts of hidden tests, but ${config.path ?? 'the default config'} does not, so the students’ pages now show them`,
    );
  // The digest of a spec depends on the order of its keys.
  return { spec: isDeepStrictEqual(spec, today) ? today : spec, warnings };
}

/** True if the points, the seeds, the rule and the waivers stay those of the old run. */
export function keepsPolicy(options: RegradeOptions): boolean {
  const { recount, students, where, assignment } = options;
  return (students ?? where) !== undefined && (recount ?? namedConfig(options) ?? assignment) === undefined;
}

/** A recount of another edition's run takes only those settings from the config that leave the marks of the tests alone. */
function sealedSpec(old: GradeSpec, { course, latePolicy, assignment, withheld }: GradeSpec): GradeSpec {
  const { assignment: _, withheld: __, ...kept } = old;
  return { ...kept, course, latePolicy, ...(assignment && { assignment }), ...(withheld && { withheld }) };
}

/** Warns if the marks of another edition do not follow the config. @throws LabsError if a recount would have to change them. */
export function checkMarking(old: RunFolder, today: GradeSpec, { latePolicy }: RegradeOptions): string[] {
  const markingOf = ({ rule, waive, suite, strict, race, parts }: GradeSpec): object => {
    const points = Object.fromEntries(parts.flatMap(({ tests }) => tests.map(({ id, points }) => [id, points])));
    return { rule, waive, suite, strict, race, points };
  };
  const differences = firstNames(differencesOf(markingOf(old.spec), markingOf(today))).join('; ');
  if (differences === '') return [];
  if (latePolicy === undefined) {
    const otherWay = 'With --late-policy config, a recount applies only the late policy';
    old.requireOpen(`its results cannot be marked in another way (${differences})`, otherWay);
  }
  return [`the tests keep their marks, although the config differs (${differences})`];
}

function whosePolicy(
  old: GradeSpec,
  today: GradeSpec,
  config: LoadedConfig,
  options: RegradeOptions,
): 'run' | 'config' {
  if (options.latePolicy !== undefined) return options.latePolicy;
  if (options.assignment !== undefined) return 'config';
  if (!options.recount) return 'run';
  const [was, is] = [old.latePolicy?.deadline, today.latePolicy?.deadline];
  if (today.assignment !== undefined || was === undefined || Date.parse(was) === Date.parse(is ?? '')) return 'config';
  if (is === undefined)
    return namedConfig(options) !== undefined && config.assignments === undefined ? 'config' : 'run';
  throw new LabsError('other-deadline', `the class was graded with the deadline ${was}, but the config has ${is}`, {
    hint: 'add --late-policy run to keep the deadline used for grading, or --late-policy config to apply the config’s',
  });
}

function namedConfig({ config, isConfigFound }: RegradeOptions): string | undefined {
  return isConfigFound ? undefined : config;
}
