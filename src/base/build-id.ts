import { readFileSync } from 'node:fs';
import { packagePath } from './package-path.ts';

/** Names this build of `labs` on this version of Node. Copies from git have equal versions, and other code. */
export function buildId(): string {
  return `${readFileSync(packagePath('dist', 'program', 'build-id'), 'utf8')} ${process.version}`;
}
