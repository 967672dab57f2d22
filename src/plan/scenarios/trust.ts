import { existsSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { realPath } from '../../base/real-path.ts';
import { foldersAbove } from '../../submission/typescript/folders-above.ts';
import { type CodeOptions, type ScenarioTrust, wantsSandbox } from '../options.ts';

// A scenario runs beside the judge, outside of any sandbox. So these rules read only the command line, and never a config or
// another file that a submission could have brought.

export const TRUST_NONE: ScenarioTrust = () => false;

/** A user's own scenarios are trusted, but not those of somebody else's folder, or of code that needs the sandbox. */
export function trustFor(options: CodeOptions): ScenarioTrust {
  if (options.trustsScenario !== undefined) return options.trustsScenario;
  const code = resolve(options.submission ?? '');
  if (wantsSandbox(options) || options.findCode) return trustOnlyStaff(options, [code]);
  return ({ path }) => liesIn(code, process.cwd()) || !liesIn(code, path);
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

/** Trusts the files that `--config` names, if that config and these files lie outside of the code's folders. */
function trustOnlyStaff({ config }: CodeOptions, folders: readonly string[]): ScenarioTrust {
  if (config === undefined) return TRUST_NONE;
  const file = resolve(config);
  return ({ path, isNamed }) => isNamed && !folders.some((folder) => liesIn(folder, file) || liesIn(folder, path));
}

/** Tells whether a path lies in a folder as it is written, or after following links. */
export function liesIn(folder: string, path: string): boolean {
  const forms = (place: string): string[] => [resolve(place), realPath(place)].map((form) => join(form, sep));
  return forms(path).some((form) => forms(folder).some((top) => form.startsWith(top)));
}
