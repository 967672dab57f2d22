import { sep } from 'node:path';
import { packagePath } from '../../base/package-path.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { Workspace } from '../code-options.ts';

/** The line that names the code and the course of a report. A pipe gets one only if the code is not the user's. */
export function reportTitle({ config, submission: { folder, language } }: Workspace): string | undefined {
  const isBundled = folder.startsWith(packagePath('reference') + sep);
  if (!isBundled && !process.stdout.isTTY) return undefined;
  const place = shownPath(folder) === '.' ? 'this folder' : shownPath(folder);
  const whose = isBundled ? 'the bundled solution' : 'the code';
  return `Testing ${whose} in ${place} (${language}), for ${config.course.name}`;
}
