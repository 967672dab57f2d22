import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { brokenInstallation } from '../machine-trouble.ts';
import { packagePath } from '../package-path.ts';

/** esbuild ignores this value of its variable, which some distributions set for a version of their own. */
const SYSTEM_BUNDLER = '/usr/bin/esbuild';

/** The program that esbuild's JavaScript starts. A sandbox has to be told where it is. */
export function bundlerPath(): string {
  const named = process.env.ESBUILD_BINARY_PATH;
  if (named && named !== SYSTEM_BUNDLER && existsSync(named)) return resolve(named);
  const name = `@esbuild/${process.platform}-${process.arch}`;
  try {
    return createRequire(createRequire(packagePath('package.json')).resolve('esbuild')).resolve(`${name}/bin/esbuild`);
  } catch {
    throw brokenInstallation(`the package ${name} is missing`);
  }
}
