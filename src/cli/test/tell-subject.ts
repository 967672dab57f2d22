import { sep } from 'node:path';
import chalk from 'chalk';
import { packagePath } from '../../base/package-path.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { Workspace } from '../code-options.ts';

/** Begins a report with the code and the course that it is about. A pipe gets the line only if the code is not the user's. */
export function tellSubject({ config, submission: { folder, language } }: Workspace): void {
  const isBundled = folder.startsWith(packagePath('reference') + sep);
  if (!isBundled && !process.stdout.isTTY) return;
  const place = shownPath(folder) === '.' ? 'this folder' : shownPath(folder);
  const whose = isBundled ? 'the bundled solution' : 'the code';
  console.log(chalk.dim(`Testing ${whose} in ${place} (${language}), for ${config.course.name}\n`));
}
