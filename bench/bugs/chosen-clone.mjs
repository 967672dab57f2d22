import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LabsError } from '../../src/base/errors.ts';
import { packagePath } from '../../src/base/package-path.ts';

/** npm runs a script in the package's folder, and names the user's own in INIT_CWD. */
export const userPath = (path) => resolve(process.env.INIT_CWD ?? '', path);

/** The version that is measured: that of LABS_BENCH_BASELINE, or this one. */
export function chosenClone() {
  if (process.platform !== 'linux') throw new LabsError('bad-platform', 'this benchmark needs the /proc of Linux');
  const baseline = process.env.LABS_BENCH_BASELINE;
  const clone = baseline ? userPath(baseline) : resolve(packagePath());
  if (['bin/labs.js', 'dist'].every((path) => existsSync(join(clone, path)))) return clone;
  throw new LabsError('bad-environment', `LABS_BENCH_BASELINE is '${baseline}', which is no built clone of labs`, {
    hint: 'run `npm ci` in that clone',
  });
}
