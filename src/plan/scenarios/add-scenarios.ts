import { existsSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { matchesGlobs } from '../../base/globs.ts';
import { realPath } from '../../base/real-path.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { LoadedConfig, LoadedScenarios } from '../../config/load-config.ts';
import { findTest } from '../../config/names.ts';
import { requiredPoints } from '../../config/resolve-config.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { withScenarios } from '../../scenarios/with-scenarios.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { DeclaredScenario, ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';
import type { ScenarioTrust } from '../options.ts';
import { loadScenarioFiles } from './load-files.ts';

export interface ScenarioRequest {
  trusts: ScenarioTrust;
  /** The workspace's own files, besides those that the config names. */
  found?: readonly string[];
  /** The folder to which the paths of lines are relative; absent: that of the config. */
  showFrom?: string;
  /** True for a student's copy of the config, which comes without the hidden files. */
  mayLackHidden?: boolean;
}

/** The config with the trusted scenarios among its tests. @throws LabsError for a file that is missing or does not load. */
export function addScenarios(config: LoadedConfig, request: ScenarioRequest): LoadedConfig {
  const { trusts, found = [], showFrom = homeOf(config), mayLackHidden = false } = request;
  if (found.length === 0 && !config.scenarios?.length) return config;
  const points = new Map(
    config.scenarios?.map(({ file, points }) => [realPath(resolve(homeOf(config), file)), points]),
  );
  if (points.size > 0 && config.handout !== undefined) {
    throw new LabsError('bad-config', 'the config names "scenarios", but only the Go tests of a handout are graded', {
      hint: 'scenarios run beside our versions of the tests: remove either "scenarios" or the handout',
    });
  }
  const isWithheld = (path: string): boolean =>
    mayLackHidden && !existsSync(path) && hides(config, config.hidden, path);
  const all = [...new Set([...points.keys(), ...found])].filter((path) => !isWithheld(path));
  const trusted = all.filter((path) => trusts({ path, isNamed: points.has(path) }));
  const missing = trusted.find((path) => !existsSync(path));
  if (missing !== undefined) {
    throw new LabsError(
      'bad-config',
      `the config names the scenarios in ${shownPath(missing)}, but there is no such file`,
      {
        hint: 'each "file" under "scenarios" is one path, relative to the config',
      },
    );
  }
  const files = loadScenarioFiles(trusted, showFrom).map((file) => graded(config, file, points.get(file.path)));
  if (!mayLackHidden && trusted.length === all.length) requireHidden(config, files);
  const untrustedScenarios = all.filter((path) => !trusted.includes(path));
  return { ...withScenarioTests(config, files), scenarioFiles: files, untrustedScenarios };
}

/** Adds compiled scenarios to the course, and their points to those of their parts. */
export function withScenarioTests(config: LoadedConfig, files: readonly ScenarioFile[]): LoadedConfig {
  const declared = files.flatMap(({ scenarios }) => scenarios);
  requireNewNames(config.course, declared);
  const course = withScenarios(config.course, files);
  const parts = Object.entries(config.parts).map(([id, part]) => {
    const added = testsOf(course, id).filter(({ scenario }) => scenario);
    const tests = Object.fromEntries(added.map((test) => [test.id, test.points]));
    return [
      id,
      { ...part, tests: { ...part.tests, ...tests }, points: part.points + requiredPoints({ tests, optional: [] }) },
    ];
  });
  const warnings = declared
    .filter(({ name }) => !course.tests.some((test) => test.name === name))
    .map(
      ({ name, at }) =>
        `${at.file}:${at.line}: ${name} does not run, because our tests of ${partOf(name)} do not run in ${course.name}`,
    );
  return { ...config, course, parts: Object.fromEntries(parts), warnings: [...config.warnings, ...warnings] };
}

function homeOf({ path }: LoadedConfig): string {
  return realPath(dirname(path ?? '.'));
}

function graded(config: LoadedConfig, file: LoadedScenarios, points: number | undefined): LoadedScenarios {
  if (points === undefined) return file;
  if (file.scenarios.length === 0)
    throw new LabsError('bad-scenario', `the config names ${shownPath(file.path)}, which never calls scenario()`);
  const scenarios = file.scenarios.map(
    (each): DeclaredScenario => ({
      ...each,
      points,
      ...(hides(config, config.hidden, file.path, each.name) && { isHidden: true }),
    }),
  );
  return { ...file, scenarios };
}

/** Tells whether patterns match a file, or any name of a scenario in it. */
function hides(
  config: LoadedConfig,
  patterns: readonly string[] | undefined,
  path: string,
  name: string = '',
): boolean {
  const part = config.course.parts.find((each) => each.name === partOf(name));
  const ofFile = [relative(homeOf(config), path).replaceAll(sep, '/'), basename(path)];
  const ofTest = name === '' ? [] : [name, basename(name), `${part?.id}/${basename(name)}`];
  return [...ofFile, ...ofTest].some((each) => matchesGlobs(patterns ?? [], each));
}

/** A misspelled pattern would show students a test that the staff believe to be hidden. */
function requireHidden(config: LoadedConfig, files: readonly LoadedScenarios[]): void {
  const idle = config.hidden?.find(
    (pattern) =>
      !files.some(({ path, scenarios }) => scenarios.some(({ name }) => hides(config, [pattern], path, name))),
  );
  if (idle === undefined) return;
  throw new LabsError('bad-config', `"hidden" has '${idle}', which matches no scenario of the config`, {
    hint: `name a file, or one of ${files.flatMap(({ scenarios }) => scenarios.map(({ name }) => name)).join(', ')}`,
  });
}

function requireNewNames(course: Course, declared: readonly DeclaredScenario[]): void {
  // The command line ignores the hyphens in a name.
  const plain = (name: string): string => name.replaceAll('-', '');
  for (const [position, { name, at }] of declared.entries()) {
    const twin = declared.slice(0, position).find((other) => plain(other.name) === plain(name))?.at;
    if (twin === undefined && orError(() => findTest(course, name)) instanceof LabsError) continue;
    const owner = twin === undefined ? 'one of our tests' : `the scenario at ${twin.file}:${twin.line}`;
    throw new LabsError('bad-scenario', `${at.file}:${at.line}:${at.column}: ${name} is already the name of ${owner}`, {
      hint: `choose another name, such as ${partOf(name)}/my-${basename(name)}`,
    });
  }
}
