import { dirname } from 'node:path';
import { LabsError } from '../base/errors.ts';
import { isOutside } from '../base/is-outside.ts';
import { realPath } from '../base/real-path.ts';
import { shownPath } from '../base/shown-path.ts';
import { shownText } from '../base/shown-text.ts';
import type { LoadedConfig } from '../config/load-config.ts';
import type { ScenarioOrigins } from './options.ts';
import { topOfCode } from './scenarios/origins.ts';

/**
 * Code can import everything in its folder. With `"submission": "/"`, a student's config would open the whole computer to her code.
 * A folder beside the config's holds none of her code.
 *
 * @throws LabsError if the folder of the code contains more than the config's author has written.
 */
export function refuseWideSubmission({ path, submissionFolder }: LoadedConfig, origins: ScenarioOrigins): void {
  if (path === undefined || !origins.isCodeFromConfig) return;
  const home = dirname(path);
  const top = realPath(topOfCode(realPath(submissionFolder)));
  const ofAuthor = [topOfCode(home), ...(origins.aroundConfig ?? origins.own ?? [])];
  const isAllowed = ofAuthor.some((folder) => !isOutside(realPath(folder), top));
  if (isAllowed || isOutside(top, realPath(home))) return;
  const message = `"submission" in ${shownPath(path)} would let sandboxed code import everything in ${top}, above the config's own folder`;
  throw new LabsError('bad-config', shownText(message), { hint: 'name the folder of the code with --submission DIR' });
}
