import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { foldersAbove } from '../../../base/folders-above.ts';
import { isOutside, realPath } from '../../../base/paths.ts';
import { HANDOUTS } from '../../../languages/list.ts';
import { type CodeOptions, type PlanCommand, type ScenarioOrigins, wantsSandbox } from '../options.ts';
import type { Confinement } from './run-steps.ts';

/** Follows from the command line alone, and never from a config or another file that a submission could have brought. */
export function originsFor(options: CodeOptions & { base?: string }, command?: PlanCommand): ScenarioOrigins {
  const folder = options.submission && resolve(options.cwd ?? '', options.submission);
  return { ...trustFor(options, command), tested: command !== 'list' && { folder } };
}

function trustFor(options: CodeOptions & { base?: string }, command: PlanCommand | undefined): ScenarioOrigins {
  const { submission, config, findCode, host, base } = options;
  const code = resolve(submission ?? '');
  const top = topOfCode(code);
  if (findCode) {
    // Unless both are named, an autograder's config has come with the code.
    const origins = submittedIn(submission && config ? [code] : [code, config ? dirname(config) : '.']);
    return { ...origins, isCodeFromConfig: submission === undefined };
  }
  const isHere = liesIn(top, process.cwd());
  const isCi = command === 'ci' && (host !== 'vm' || base !== undefined);
  if (!isCi && !wantsSandbox(options))
    return { submissions: isHere ? [] : [top], ...(command === 'list' && { own: [] }) };
  // A change can edit every file of the repository.
  const around = (place: string): string[] => [topOfCode(place), ...(isCi ? [checkoutOf(resolve(place))] : [])];
  const own = around(code);
  const aroundConfig = config !== undefined && submission === undefined && around(dirname(config));
  const common = {
    reportsBroken: isCi ? 'in-summary' : 'as-warning',
    ...(aroundConfig && { aroundConfig }),
    isCodeFromConfig: host !== 'vm' && submission === undefined,
  } as const;
  if (base !== undefined) return { ...common, submissions: [], own: [...own, checkoutOf(process.cwd())] };
  const isGraded = submission !== undefined && config !== undefined && !liesInAny(own, config);
  return {
    ...common,
    submissions: isGraded || !liesInAny(own, process.cwd()) ? own : [],
    own,
    isOwnOptional: isCi,
  };
}

/** The origins in grading, which always uses the sandbox. */
export function submittedIn(places: readonly string[]): ScenarioOrigins {
  return { submissions: places.flatMap((place) => [resolve(place), topOfCode(place)]), own: [] };
}

function checkoutOf(place: string): string {
  return [place, ...foldersAbove(place)].find((top) => existsSync(join(top, '.git'))) ?? place;
}

/** Whoever wrote a package has the whole handout, and whoever wrote `src` has the folder around it. */
export function topOfCode(place: string): string {
  const root = HANDOUTS.findMit(place)?.root;
  // The search also finds the staff's own handout beside a folder of submissions.
  const code = root !== undefined && liesIn(root, place) ? root : resolve(place);
  return basename(code) === 'src' ? dirname(code) : code;
}

/** Tells whether a path lies in a folder as it is written, or after following links. */
export function liesIn(folder: string, path: string): boolean {
  const forms = (place: string): string[] => [place, realPath(place)];
  return forms(path).some((form) => forms(folder).some((top) => !isOutside(top, form)));
}

export function liesInAny(folders: readonly string[] | undefined, path: string): boolean {
  return folders?.some((folder) => liesIn(folder, path)) === true;
}

interface Folders {
  /** The folder of the code under test, as the config names it. */
  code: string;
  /** The folders of the config, and of the scenarios that have not come with the code. */
  staff: readonly string[];
}

/** Says what a scenario file may import and read; undefined if loading it needs no sandbox. */
export function confinementOf(
  { path, isOwn }: { path: string; isOwn: boolean },
  { own, aroundConfig }: ScenarioOrigins,
  { code, staff }: Folders,
): Confinement | undefined {
  if (own === undefined) return undefined;
  if (aroundConfig !== undefined) {
    // The config's author may not have written the code that it names.
    const folders = liesInAny(aroundConfig, path) ? aroundConfig : [...aroundConfig, topOfCode(code)];
    return { folders: folders.map(realPath).filter(existsSync), hasSharedCode: false };
  }
  if (isOwn) return { folders: own.map(realPath), hasSharedCode: false };
  return { folders: [...new Set(staff)], hasSharedCode: true };
}
