import { readFileSync } from 'node:fs';
import { brokenInstallation, machineTrouble } from '../../base/machine-trouble.ts';
import { packagePath } from '../../base/package-path.ts';

/**
 * The prelude as one script, made by `npm run build` from `src/languages/typescript/prelude`.
 *
 * @throws LabsError when the build has not run.
 */
export function preludeSource(): string {
  return readScript('prelude.js');
}

/** The same for `src/languages/typescript/variables/instrument-bundle.ts`, with its parser. */
export function instrumenterSource(): string {
  return readScript('instrumenter.js');
}

/** The same for the prelude of users' scenarios. */
export function scenarioPreludeSource(): string {
  return readScript('scenario-prelude.js');
}

function readScript(name: string): string {
  const path = packagePath('dist', name);
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw machineTrouble(cause) ?? brokenInstallation(`${path} is missing or unreadable`);
  }
}
