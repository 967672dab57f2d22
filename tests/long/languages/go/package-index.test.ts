import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { libraryOverlay } from '../../../../src/languages/go/build/overlay.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

test.runIf(hasGo())('Go reads a patched package of its library again only if the patch has changed', () => {
  const { root, environment } = findToolchain();
  const path = join(root, 'src', 'container', 'ring', 'ring.go');
  const env = { ...environment, GOCACHE: folderWith({}), GODEBUG: 'gofsystrace=1' };
  const listWithImport = (name: string) => {
    const text = readFileSync(path, 'utf8').replace(/^package ring$/m, `$&; import _ "${name}"`);
    const cwd = folderWith({});
    const args = ['list', '-overlay', libraryOverlay(cwd, { [path]: text }), '-f', '{{.Imports}}', 'container/ring'];
    const { stdout, stderr } = spawnSync('go', args, { cwd, env, encoding: 'utf8' });
    return { imports: stdout.trim(), isRead: stderr.includes(`Open ${path}`) };
  };
  expect(listWithImport('math')).toEqual({ imports: '[math]', isRead: true });
  expect(listWithImport('math')).toEqual({ imports: '[math]', isRead: false });
  expect(listWithImport('sort')).toEqual({ imports: '[sort]', isRead: true });
});
