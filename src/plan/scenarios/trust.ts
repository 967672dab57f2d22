import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isOutside } from '../../base/is-outside.ts';
import { realPath } from '../../base/real-path.ts';
import { findLabTree } from '../../submission/go/lab-tree.ts';
import { foldersAbove } from '../../submission/typescript/folders-above.ts';
import { type CodeOptions, type ScenarioTrust, wantsSandbox } from '../options.ts';

// A scenario runs beside the judge, outside of any sandbox. So trust comes only from the command line, and never from a
// config or another file that a submission could have brought.

export const TRUST_NONE: ScenarioTrust = () => false;

/** A user's own scenarios are trusted, but not those of somebody else's folder, or of code that needs the sandbox. */
export function trustFor(options: CodeOptions): ScenarioTrust {
  if (options.trustsScenario !== undefined) return options.trustsScenario;
  const code = resolve(options.submission ?? '');
  if (wantsSandbox(options) || options.findCode) return trustOnlyStaff(options, [code]);
  return trustOutside(
    options.submission === undefined || liesIn(topOfCode(code), process.cwd()) ? [] : [code],
    options.config,
  );
}

/** `labs ci` uses the sandbox unless it is told not to. A change can edit every file of the repository. */
export function trustInCi(options: CodeOptions & { base?: string }): ScenarioTrust {
  if (options.findCode || (options.host === 'vm' && options.base === undefined)) return trustFor(options);
  const places = [process.cwd(), resolve(options.submission ?? '')];
  const checkouts = places.map(
    (place) => [place, ...foldersAbove(place)].find((top) => existsSync(join(top, '.git'))) ?? place,
  );
  return trustOnlyStaff(options, checkouts);
}

/** Trusts only files that `--config` names. Without `--submission`, that config has come with the code, wherever it points. */
function trustOnlyStaff({ config, submission }: CodeOptions, places: readonly string[]): ScenarioTrust {
  if (config === undefined || submission === undefined) return TRUST_NONE;
  const trusts = trustOutside(places, config);
  return (file) => file.isNamed && trusts(file);
}

/** Trusts a file unless it, or the config that names it, has come with the code at one of these places. */
export function trustOutside(places: readonly string[], config: string | undefined): ScenarioTrust {
  const folders = places.flatMap((place) => [resolve(place), topOfCode(place)]);
  const isSubmitted = (path: string): boolean => folders.some((folder) => liesIn(folder, path));
  const isConfigSubmitted = config !== undefined && isSubmitted(config);
  return ({ path, isNamed }) => !isSubmitted(path) && !(isNamed && isConfigSubmitted);
}

/** Whoever wrote a package has the whole handout, and whoever wrote `src` has the folder around it. */
function topOfCode(place: string): string {
  const root = findLabTree(place)?.root;
  // The search also finds the staff's own handout beside a folder of submissions.
  const code = root !== undefined && liesIn(root, place) ? root : resolve(place);
  return basename(code) === 'src' ? dirname(code) : code;
}

/** Tells whether a path lies in a folder as it is written, or after following links. */
export function liesIn(folder: string, path: string): boolean {
  const forms = (place: string): string[] => [place, realPath(place)];
  return forms(path).some((form) => forms(folder).some((top) => !isOutside(top, form)));
}
