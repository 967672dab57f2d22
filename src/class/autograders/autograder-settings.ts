import { isDeepStrictEqual } from 'node:util';
import { uniqueBy } from '../../base/group-by.ts';
import { readJsonText } from '../../base/read-input.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { requiredParts } from '../../round/plan/gate.ts';
import { type OpenRequest, openConfig } from '../../round/plan/open-config.ts';
import { assignmentsOf } from '../../runner/config/assignments.ts';
import { type LoadedConfig, usualParts } from '../../runner/config/load-config.ts';
import { expandParts } from '../../runner/config/names.ts';
import { parseJson } from '../../runner/config/parse-json.ts';
import type { Config } from '../../runner/config/schema.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { withStaffScenarios } from '../config/staff-scenarios.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import { gradingLimits, publicSeeds } from '../run/make-spec.ts';

/** A config as its file has it, without defaults. */
type WrittenConfig = Partial<Omit<Config, 'grade'>> & { grade?: Partial<Config['grade']> };

export interface AutograderSettings {
  config: LoadedConfig;
  /** The assignment whose settings the config has. */
  assignment: string | undefined;
  parts: string[];
  /** The seeds and limits of `labs grade`. */
  runs: Pick<GradeSpec, 'seeds' | 'usualSeeds' | 'limits'>;
  /** The config with which `labs ci` makes the runs of `labs grade`. */
  written: WrittenConfig;
  /** One for each setting of `labs grade` that the autograder does not follow. */
  warnings: string[];
}

/** The settings of `labs grade` for these parts, translated for the `labs ci` that an autograder runs. */
export function autograderSettings(names: readonly string[], request: OpenRequest): AutograderSettings {
  const general = openConfig(request);
  const assigned = assignmentsOf(general).flatMap((each) => each.parts);
  const listed = assigned.length > 0 ? undefined : general.grade.parts;
  const parts = expandParts(general.course, requiredParts(names.length > 0 ? names : (listed ?? []), general));
  const graded = partsIn(general, assigned.length > 0 ? assigned : (listed ?? usualParts(general)));
  const assignments = differingAssignments(general, parts);
  const assignment = assignments.length === 1 ? assignments[0] : undefined;
  const config = withStaffScenarios(
    assignment === undefined ? general : openConfig({ ...request, choice: { assignment } }),
  );
  const gradedParts = parts.map((id) => gradedPart(id, config));
  const runs = { ...publicSeeds(config, parts), limits: gradingLimits(config, gradedParts) };
  const { heldOutSeeds, rule, latePolicy } = config.grade;
  const warnings = [
    names.length === 0 &&
      !areSame(parts, graded) &&
      `the autograder has the parts of ci.parts, but \`labs grade\` grades ${graded.join(', ')}; to choose others, name them in this command`,
    assignments.length > 1 &&
      `the assignments ${assignments.join(', ')} differ in "suite" or "studentFiles", so the autograder ignores these keys of theirs; export the parts of each assignment separately`,
    heldOutSeeds > 0 &&
      'the autograder ignores grade.heldOutSeeds, because it does not get the course’s secret, so its points may differ; run `labs grade` on the submissions for the final grades',
    rule.kind === 'k-of-n' &&
      rule.k > runs.seeds.length &&
      `grade.rule asks for ${rule.k} passing runs, but the autograder makes only ${runs.seeds.length}, and requires them all`,
    latePolicy !== undefined &&
      'the autograder ignores grade.latePolicy; to apply it, run `labs grade` on the submissions',
  ].filter((warning) => typeof warning === 'string');
  return { config, assignment, parts, runs, written: translated(config, runs), warnings };
}

/** A list with a wrong name has no parts. The config's warnings say so. */
function partsIn({ course }: LoadedConfig, names: readonly string[]): string[] {
  return orNothing(() => expandParts(course, names)) ?? [];
}

function areSame(some: readonly string[], others: readonly string[]): boolean {
  return isDeepStrictEqual(new Set(some), new Set(others));
}

/** The assignments with exactly these parts, or else with some of them. Of those with the same settings, only the first is listed. */
function differingAssignments(config: LoadedConfig, parts: readonly string[]): string[] {
  const all = Object.entries(config.assignments ?? {}).map(([id, each]) => ({
    ...each,
    id,
    parts: partsIn(config, each.parts),
  }));
  const exact = all.filter((each) => areSame(each.parts, parts));
  const meant = exact.length > 0 ? exact : all.filter((each) => each.parts.some((part) => parts.includes(part)));
  const settingsOf = ({ suite = config.suite ?? 'all', studentFiles }: (typeof all)[number]) =>
    JSON.stringify([suite, config.handout && studentFiles]);
  return uniqueBy(meant, settingsOf).map(({ id }) => id);
}

function translated(config: LoadedConfig, { seeds, usualSeeds, limits }: AutograderSettings['runs']): WrittenConfig {
  const { path, suite, grade } = config;
  const file = (path === undefined ? { version: 1 } : parseJson(readJsonText('config', path))) as WrittenConfig;
  return {
    ...file,
    solution: undefined,
    suite,
    // `labs ci` follows `grade.seeds` only without this key.
    seeds: usualSeeds === undefined && grade.seeds === undefined ? seeds.length : undefined,
    ...(!isDeepStrictEqual(limits, config.limits) && { limits }),
  };
}
