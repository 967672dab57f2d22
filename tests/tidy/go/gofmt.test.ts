import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { hasGo } from '../../go/has-go.ts';

const linesOf = (command: string, args: readonly string[]) =>
  execFileSync(command, args, { cwd: packagePath(), encoding: 'utf8' }).split('\n').filter(Boolean);

test.skipIf(!hasGo())('gofmt has nothing to change', () => {
  const files = linesOf('git', ['ls-files', '--cached', '--others', '--exclude-standard', '*.go']);
  expect(files).not.toEqual([]);
  const [root = ''] = linesOf('go', ['env', 'GOROOT']);
  expect(linesOf(join(root, 'bin', 'gofmt'), ['-l', ...files])).toEqual([]);
});
