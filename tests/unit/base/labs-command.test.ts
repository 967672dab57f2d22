import { realpathSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { labsCommand } from '../../../src/base/labs-command.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';

const PROGRAM = packagePath('bin', 'labs.js');

afterEach(() => vi.unstubAllEnvs());

test.each<[string, (fromShim: string) => string, boolean]>([
  ['its whole path', () => `exec node "${PROGRAM}" "$@"`, true],
  ['a variable for the shim’s folder', (path) => `exec node  "$basedir/${path}" "$@"`, true],
  ['a command for the shim’s folder', (path) => `exec node "$(dirname "$0")/${path}" "$@"`, true],
  ['another copy of labs', () => 'exec node "$basedir/other/bin/labs.js" "$@"', false],
])('a shim that names %s', (_, script, isThis) => {
  const folder = realpathSync(folderWith({ 'other/bin/labs.js': '' }));
  writeFileSync(join(folder, 'labs'), `#!/bin/sh\n${script(relative(folder, PROGRAM))}\n`);
  vi.stubEnv('PATH', folder);
  expect(labsCommand(folder) === 'labs').toBe(isThis);
});
