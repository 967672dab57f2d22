import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import { LabsError, orError } from '../../base/errors.ts';
import { foldersAbove } from '../../base/folders-above.ts';
import { packagePath } from '../../base/package-path.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { readJsonText } from '../../base/read-input.ts';
import { shellWord } from '../../base/shell-word.ts';
import { SIGNS } from '../../languages/find-submission.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { topOfCode } from '../../round/plan/scenarios/origins.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { parseJson } from '../../runner/config/parse-json.ts';
import { findPrograms } from '../../runner/submission/glomers/find-programs.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { pathsInRoster } from '../people/roster.ts';

const ofStudents = z.object({ studentFiles: z.array(z.string()) }).partial();
const places = ofStudents
  .extend({
    submission: z.string(),
    entries: z.record(z.string(), z.string()),
    handout: z.string(),
    labs: z.array(z.string()),
    solution: z.string(),
    assignments: z.record(z.string(), ofStudents),
  })
  .partial();

interface StaffOptions {
  config?: string | undefined;
  roster?: string[] | undefined;
  handout?: string | undefined;
  solution?: string | undefined;
}

/** The options of a command that gives marks, with a config that no student has written. */
export function withStaffConfig<Options extends StaffOptions>(
  options: Options,
  runs: readonly string[],
  paths: readonly string[] = [],
): Options {
  if (options.config !== undefined) return options;
  const config = staffConfig(
    submissionPlaces(paths, options),
    runs,
    process.cwd(),
    [options.handout ?? [], options.solution ?? []].flat(),
  );
  return config === undefined ? options : { ...options, config, isConfigFound: true };
}

/** The places of the students' files. A later step reports a roster that cannot be read. */
export function submissionPlaces(paths: readonly string[], { roster = [] }: StaffOptions): string[] {
  return [...paths, ...roster.flatMap((file) => orNothing(() => pathsInRoster(file)) ?? [])];
}

/**
 * The nearest config that is not part of a submission; undefined if that is the nearest of all, or there is none.
 *
 * @param submissions the places of the students' files.
 * @param runs the run folders, which have copies of these files.
 * @param ofStaff the places of the staff's code.
 * @throws LabsError if a student may have written it.
 */
export function staffConfig(
  submissions: readonly string[],
  runs: readonly string[],
  cwd: string = process.cwd(),
  ofStaff: readonly string[] = [],
): string | undefined {
  const tops = submissions.map((place) => realPath(topOfCode(place)));
  const isCopy = (folder: string) =>
    runs.some((run) => !isOutside(realPath(run), folder)) &&
    foldersAbove(folder).some((above) => existsSync(join(above, 'run.json')));
  const all = foldersAbove(join(realPath(cwd), CONFIG_NAME)).filter((folder) => existsSync(join(folder, CONFIG_NAME)));
  const [nearest] = all.filter((folder) => !isCopy(folder) && tops.every((top) => isOutside(top, folder)));
  if (nearest === undefined && all[0] !== undefined) throw refusal(all[0], 'lies among the submitted files');
  if (nearest === undefined) return undefined;
  // The staff's solution and a student who is not graded this time look alike.
  if (
    nearest !== realPath(packagePath()) &&
    isWorkspace(nearest, [...tops, ...ofStaff.map((place) => realPath(place))])
  )
    throw refusal(nearest, 'lies beside code, and may be a student’s');
  return nearest === all[0] ? undefined : join(nearest, CONFIG_NAME);
}

/**
 * True if a config's folder has the code of a lab, or the config says where that is.
 *
 * @param named the places that the command names. Code in them says nothing about the folder around them.
 */
function isWorkspace(folder: string, named: readonly string[]): boolean {
  // A later step reports a config that cannot be read.
  const config = orError(() => parseJson(readJsonText('config', join(folder, CONFIG_NAME))));
  const { submission = '.', entries = {}, handout, solution, labs, ...rest } = places.safeParse(config).data ?? {};
  const files = [...SIGNS.map(([file]) => file).filter((file) => file !== CONFIG_NAME), ...Object.values(entries)];
  const globs = [rest, ...Object.values(rest.assignments ?? {})].flatMap(({ studentFiles = [] }) => studentFiles);
  const solutions = labs?.flatMap((lab) => [join(lab, 'solution'), join(lab, 'go', 'solution')]) ?? [];
  const all = [...named, ...[handout ?? [], solution ?? [], solutions].flat().map((place) => resolve(folder, place))];
  const others = all.filter((place) => isOutside(place, folder));
  const isSolution = (code: string) => solutions.some((place) => resolve(folder, place) === code);
  return [...new Set([folder, resolve(folder, submission)])]
    .filter((code) => !isSolution(code))
    .some(
      (code) =>
        files.some((file) => existsSync(resolve(code, file))) ||
        [...looseCodeIn(code, globs), ...(labs ? modulesIn(code) : [])].some((path) =>
          others.every((other) => isOutside(other, path)),
        ),
    );
}

/** The places of code without fixed names: programs for Maelstrom, and a handout's files. A class lies deeper. */
function looseCodeIn(folder: string, globs: readonly string[]): string[] {
  const namesIn = (place: string) => orNothing(() => readdirSync(place)) ?? [];
  const packages = [folder, ...namesIn(folder).map((name) => join(folder, name))].filter((place) => {
    const names = namesIn(place);
    return !names.includes('go.mod') && names.some((name) => /(?<!_test)\.go$/.test(name));
  });
  const ofGlobs = globs.flatMap((glob) => /^([\w.-]+(\/|$))+/.exec(glob)?.[0] ?? []).map((path) => join(folder, path));
  return [
    ...packages,
    ...ofGlobs.filter((path) => existsSync(path)),
    ...findPrograms(folder, 1).map(({ file }) => file),
  ];
}

/** Any module may be the code for a config's own lab, except in the staff's folder of that lab. */
function modulesIn(folder: string): string[] {
  if (['lab.ts', 'solution'].every((name) => existsSync(join(folder, name)))) return [];
  const names = [folder, join(folder, 'src')].flatMap((place) => orNothing(() => readdirSync(place)) ?? []);
  const stems = names.map((name) => name.replace(/\..*/, '')).filter((stem) => stem !== '' && stem !== 'lab');
  return stems.flatMap((name) => LANGUAGES.flatMap((language) => language.codeOf(folder, { name }) ?? []));
}

function refusal(folder: string, reason: string): LabsError {
  const path = shownPath(join(folder, CONFIG_NAME));
  return new LabsError('untrusted-config', `${path} ${reason}, so it cannot set the rules and points`, {
    hint: `name the staff’s config with --config FILE; if you wrote this one, add --config ${shellWord(path)}`,
  });
}
