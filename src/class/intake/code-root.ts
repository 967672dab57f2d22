// The folder of an upload that is graded.

import { posix } from 'node:path';
import { decodeText } from '../../base/decode-text.ts';
import { orElse } from '../../base/or-else.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { parseJson } from '../../runner/config/parse-json.ts';
import { asSettings } from '../../runner/config/read-settings.ts';
import { codeFolderIn } from '../../runner/submission/code-folders.ts';
import type { Sign } from '../../runner/submission/submission.ts';

type Files = ReadonlyMap<string, Buffer>;

/**
 * The folder with the labs' code: relative, `''` for the whole, undefined if there is none. A config counts only if it leads to code.
 *
 * @throws LabsError if it is unclear which of several folders counts.
 */
export function codeRootIn(files: Files, signs: readonly Sign[]): string | undefined {
  const paths = withoutHandedOutStubs([...files.keys()]);
  const present = new Set(paths.map((path) => path.toLowerCase()));
  const leadsToCode = (config: string): boolean => {
    const { submission, entries } = placesIn(files.get(config));
    const folder = posix.join(posix.dirname(config), typeof submission === 'string' ? submission : '.');
    return [...signs.map(([file]) => file), ...Object.values(asSettings(entries))].some(
      (file) => typeof file === 'string' && !isConfig(file) && present.has(posix.join(folder, file).toLowerCase()),
    );
  };
  return codeFolderIn(
    paths.filter((path) => !isConfig(path) || leadsToCode(path)),
    signs,
  );
}

/** The folder of a workspace, which is graded if the upload has no code anywhere. */
export function workspaceIn(files: Files): string | undefined {
  return codeFolderIn(files.keys(), [[CONFIG_NAME, 'config']]);
}

/** A lecturer's lab is handed out as a folder with `lab.ts` and `stubs`, which are not the student's code. */
export function withoutHandedOutStubs(paths: readonly string[]): string[] {
  const folders = paths
    .filter((path) => posix.basename(path) === 'lab.ts')
    .flatMap((path) => ['stubs/', 'go/stubs/'].map((stubs) => path.slice(0, -6) + stubs));
  return paths.filter((path) => !folders.some((folder) => path.startsWith(folder)));
}

/** All that grading takes from a student's config. */
export function placesIn(config: Buffer | undefined): { submission: unknown; entries: unknown } {
  const { submission, entries } = asSettings(orElse(() => parseJson(decodeText(config ?? Buffer.alloc(0))), undefined));
  return { submission, entries };
}

function isConfig(path: string): boolean {
  return posix.basename(path).toLowerCase() === CONFIG_NAME;
}
