import { existsSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { LabsError, orError } from '../../../base/errors.ts';
import { matchesGlobs } from '../../../base/globs.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { shownLine, shownText } from '../../../base/shown-text.ts';
import { type Course, testsOf } from '../../../labs/courses/course.ts';
import { type LoadedConfig, type LoadedScenarios, refuseScenarios } from '../../../runner/config/load-config.ts';
import { findTest } from '../../../runner/config/names.ts';
import { requiredPoints } from '../../../runner/config/resolve-config.ts';
import { withScenarios } from '../../../scenarios/with-scenarios.ts';
import { partOf } from '../../../testkit/lab-test/lab-test.ts';
import type { DeclaredScenario, ScenarioFile } from '../../../testkit/lab-test/user-scenario.ts';
import type { ScenarioOrigins } from '../options.ts';
import { loadScenarioFiles } from './load-files.ts';
import { confinementOf, liesInAny } from './origins.ts';
import type { Confinement } from './run-steps.ts';

export interface ScenarioRequest {
  origins: ScenarioOrigins;
  /** The workspace's own files, besides those that the config names. */
  found?: readonly string[];
  /** The folder to which the paths of lines are relative; absent: that of the config. */
  showFrom?: string;
  /** True for a student's copy of the config, which comes without the hidden files. */
  mayLackHidden?: boolean;
  /** False if a pattern of `hidden` may match nothing. */
  checksHidden?: boolean;
}

/** The config with the scenarios that count among its tests. @throws LabsError for a file that is missing or does not load. */
export function addScenarios(config: LoadedConfig, request: ScenarioRequest): LoadedConfig {
  const { origins, found = [], showFrom = homeOf(config), mayLackHidden, checksHidden = true } = request;
  const { scenarioFiles: labFiles = [] } = config;
  if (found.length + labFiles.length === 0 && !config.scenarios?.length) return config;
  if (config.handout !== undefined) refuseScenarios(config);
  const points = pointsByFile(config);
  const all = [...new Set([...points.keys(), ...found])];
  const isFrom = (folders: readonly string[] | undefined, path: string): boolean =>
    liesInAny(folders, path) || (points.has(path) && liesInAny(folders, config.path ?? path));
  const isOwn = (path: string): boolean => isFrom(origins.own, path);
  // A config can lead to code anywhere, whose files must not pass for the staff's.
  const isStray = (path: string): boolean => Boolean(origins.own?.length) && !points.has(path) && !isOwn(path);
  const counts = (path: string): boolean => !isFrom(origins.submissions, path) && !isStray(path);
  const folders = {
    code: config.submissionFolder,
    staff: [homeOf(config), ...all.filter((path) => counts(path) && !isOwn(path)).map(dirname)],
  };
  const confine = (path: string): Confinement | undefined =>
    confinementOf({ path, isOwn: isOwn(path) }, origins, folders);
  const ownFolders = origins.own?.map(realPath) ?? [];
  const load = (paths: readonly string[]): LoadedScenarios[] => {
    const loaded = loadScenarioFiles(paths, showFrom, confine).map((file) => ({
      ...graded(config, withoutLabTests(file, labFiles), points.get(file.path)),
      isOwn: isOwn(file.path),
    }));
    for (const file of loaded) refuseImports(file, [...origins.submissions, ...(file.isOwn ? [] : ownFolders)]);
    requireNewNames(
      config.course,
      loaded.flatMap(({ scenarios }) => scenarios),
    );
    return loaded;
  };
  const maySkip = (path: string): boolean => origins.reportsBroken !== undefined && isOwn(path);
  const present = all.filter((path) => existsSync(path) && counts(path));
  const { files, problems } = loadWorking(present, load, maySkip);

  const idle = idlePatterns(config, [...labFiles, ...files]);
  const missing = all.filter((path) => !existsSync(path));
  const unmatched = missing.filter((path) => !hides(config, config.hidden, path));
  // A pattern that matches nothing here may name a scenario in a missing file.
  const withheld = missing.filter((path) => mayLackHidden && (idle.length > 0 || !unmatched.includes(path)));
  const submittedScenarios = all.filter((path) => !counts(path) && !withheld.includes(path));
  const skipped = missing.filter((path) => !submittedScenarios.includes(path));
  const lost = skipped.find((path) => !withheld.includes(path) && !maySkip(path));
  if (lost !== undefined) {
    throw new LabsError('bad-config', noSuchFile(lost), {
      hint: 'each "file" under "scenarios" is one path, relative to the config',
    });
  }
  const knowsNames =
    (points.size > 0 || (labFiles.length > 0 && !mayLackHidden)) &&
    unmatched.length === 0 &&
    [...points.keys()].every((path) => counts(path) && !maySkip(path));
  if (checksHidden && knowsNames) refuseIdle(idle, [...labFiles, ...files]);
  const skippedScenarios = [...problems, ...skipped.map(noSuchFile)];
  const broken = [...problems, ...skipped.filter((path) => !withheld.includes(path)).map(noSuchFile)];
  const warnings = [
    ...config.warnings,
    ...(origins.reportsBroken === 'as-warning' ? broken.map((each) => shownLine(each)) : []),
  ];
  return {
    ...withScenarioTests({ ...config, warnings }, files),
    scenarioFiles: [...labFiles, ...files],
    submittedScenarios,
    skippedScenarios,
  };
}

/** The real path of each file that a config names → the points of each of its scenarios. */
export function pointsByFile(config: LoadedConfig): Map<string, number> {
  return new Map(config.scenarios?.map(({ file, points }) => [realPath(resolve(homeOf(config), file)), points]));
}

/** A file that imports a lab lists that lab's tests again. @throws LabsError unless the lab is one of the config's. */
function withoutLabTests(file: LoadedScenarios, labFiles: readonly LoadedScenarios[]): LoadedScenarios {
  if (file.lab === undefined) return file;
  const own = labFiles.filter(({ path, lab }) => lab?.name === file.lab?.name && file.inputs.includes(path));
  if (own[0] === undefined)
    throw new LabsError('bad-scenario', `${shownPath(file.path)} has a lab that the config does not name`, {
      hint: 'import the lab.ts of a folder that "labs" names in the config',
    });
  const listed = own.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  return { ...file, lab: own[0].lab, scenarios: file.scenarios.filter(({ name }) => !listed.includes(name)) };
}

/** Such an import would let the code under test decide what a scenario checks. */
export function refuseImports({ path, inputs }: LoadedScenarios, folders: readonly string[]): void {
  const input = inputs.find((each) => liesInAny(folders, each));
  if (input === undefined) return;
  const message = `${shownPath(path)} imports ${shownPath(input)}, which comes with the code under test`;
  throw new LabsError('untrusted-scenario', shownText(message), {
    hint: 'copy what the scenario needs into its own folder',
  });
}

/** Leaves out each file that may be skipped, and does not load together with those before it. */
function loadWorking(
  paths: readonly string[],
  load: (paths: readonly string[]) => LoadedScenarios[],
  maySkip: (path: string) => boolean,
): { files: LoadedScenarios[]; problems: string[] } {
  const all = orError(() => load(paths));
  if (!(all instanceof LabsError)) return { files: all, problems: [] };
  if (!paths.some(maySkip)) throw all;
  let files = load(paths.filter((path) => !maySkip(path)));
  const problems: string[] = [];
  for (const path of paths.filter(maySkip)) {
    const more = orError(() => load([...files.map((file) => file.path), path]));
    if (more instanceof LabsError) problems.push(`${shownPath(path)} does not load (${more.message.split('\n')[0]})`);
    else files = more;
  }
  return { files, problems };
}

function noSuchFile(path: string): string {
  return `the config names the scenarios in ${shownPath(path)}, but there is no such file`;
}

/** Adds compiled scenarios to the course, and their points to those of their parts. */
export function withScenarioTests(config: LoadedConfig, files: readonly ScenarioFile[]): LoadedConfig {
  const declared = files.flatMap(({ scenarios }) => scenarios);
  requireNewNames(config.course, declared);
  const course = withScenarios(config.course, files);
  const parts = Object.entries(config.parts).map(([id, part]) => {
    const added = testsOf(course, id).filter(({ name }) => declared.some((each) => each.name === name));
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
        `${at.file}:${at.line}: ${name} does not run, because ${config.handout ? 'scenarios cannot be combined with a handout’s own tests (--handout)' : `our tests of ${partOf(name)} do not run in ${course.name}`}`,
    );
  return { ...config, course, parts: Object.fromEntries(parts), warnings: [...config.warnings, ...warnings] };
}

export function homeOf({ path }: Pick<LoadedConfig, 'path'>): string {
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
export function hides(
  config: Pick<LoadedConfig, 'path'> & { course?: Course },
  patterns: readonly string[] | undefined,
  path: string,
  name: string = '',
): boolean {
  // The id of a lecturer's part is the last word of its name.
  const part = config.course?.parts.find((each) => each.name === partOf(name))?.id ?? basename(partOf(name));
  const ofFile = [relative(homeOf(config), path).replaceAll(sep, '/'), basename(path)];
  const ofTest = name === '' ? [] : [name, basename(name), `${part}/${basename(name)}`];
  return [...ofFile, ...ofTest].some((each) => matchesGlobs(patterns ?? [], each));
}

/** The patterns of `hidden` that match neither a file of the config nor a loaded scenario of such a file. */
function idlePatterns(config: LoadedConfig, files: readonly LoadedScenarios[]): string[] {
  const paths = [...pointsByFile(config).keys(), ...files.flatMap(({ path, labFolder }) => (labFolder ? path : []))];
  const namesIn = (path: string): string[] =>
    files.find((file) => file.path === path)?.scenarios.map(({ name }) => name) ?? [''];
  return (config.hidden ?? []).filter(
    (pattern) => !paths.some((path) => namesIn(path).some((name) => hides(config, [pattern], path, name))),
  );
}

/** A misspelled pattern would show students a test that the staff believe to be hidden. */
function refuseIdle([idle]: readonly string[], files: readonly LoadedScenarios[]): void {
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
