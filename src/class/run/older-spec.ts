import { differencesOf } from '../grades/differences.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import { testsOfSpec } from '../record/units.ts';

/**
 * The differences between the spec of a run and the one that the config gives today. Another version of labs makes
 * other titles, default seeds and limits from the same config, so then only the staff's own choices are compared.
 */
export function changedSettings(saved: GradeSpec, today: GradeSpec): string[] {
  if (saved.handout && today.handout && saved.handout.digest !== today.handout.digest)
    return ['the files of the handout have changed'];
  const digestsOf = ({ scenarios = [] }: GradeSpec): string => scenarios.map(({ script }) => script.digest).join();
  if (digestsOf(saved) !== digestsOf(today)) return ['the scenarios have changed'];
  if (saved.labsVersion === today.labsVersion && saved.version === today.version && saved.edition === today.edition)
    return differencesOf(saved, withRefereeOf(saved, today));
  const tests = new Set(testsOfSpec(saved).map(({ id }) => id));
  const choicesOf = (spec: GradeSpec) => ({
    courseId: spec.courseId,
    studentFiles: spec.handout?.studentFiles,
    hidden: spec.handout?.originals.flatMap(({ id, isHidden }) => (isHidden ? id : [])),
    suite: spec.suite,
    strict: spec.strict,
    race: spec.race,
    waive: spec.waive,
    parts: spec.parts.map(({ id }) => id),
    points: Object.fromEntries(testsOfSpec(spec).flatMap(({ id, points }) => (tests.has(id) ? [[id, points]] : []))),
    seeds: today.usualSeeds === undefined ? spec.seeds : spec.seeds[0],
    heldOut: { fingerprint: spec.heldOut.fingerprint, seeds: Object.values(spec.heldOut.seeds)[0]?.length },
    rule: spec.rule,
    host: spec.host,
    entries: spec.entries,
    latePolicy: spec.latePolicy,
    assignment: spec.assignment,
  });
  return differencesOf(choicesOf(saved), choicesOf(today));
}

/** Today's spec with the seeds and the edition of an older run, so that results copied from that run still count. */
export function continuedSpec(saved: GradeSpec, wanted: GradeSpec): GradeSpec {
  const today = withRefereeOf(saved, wanted);
  if (saved.version === today.version && saved.edition === today.edition) return today;
  const { usualSeeds, edition: _, raceSeed: __, ...settings } = today;
  return {
    ...settings,
    version: saved.version,
    ...(saved.edition !== undefined && { edition: saved.edition }),
    ...(saved.raceSeed !== undefined && { raceSeed: saved.raceSeed }),
    ...(usualSeeds && { seeds: saved.seeds, ...(saved.usualSeeds && { usualSeeds: saved.usualSeeds }) }),
  };
}

/** A run that began without the referee keeps its marks. */
function withRefereeOf(saved: GradeSpec, today: GradeSpec): GradeSpec {
  if (today.handout === undefined || saved.handout?.hasReferee) return today;
  const { hasReferee: _, ...handout } = today.handout;
  return { ...today, handout };
}
