import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';

/** esbuild puts a comment with its path before each module of a bundle. */
const modulesOf = (bundle: string) => readFileSync(packagePath('dist', bundle), 'utf8').match(/(?<=^\/\/ )src\/.*/gm);

test.each([
  ['sandboxed-reader.cjs', 'src/class/intake/read-upload.ts'],
  ['sandboxed-node.cjs', 'src/harness/nodes/process/serve-nodes.ts'],
  ['sandboxed-build.cjs', 'src/languages/typescript/build/bundle.ts'],
])('%s starts for each submission, and holds neither all builders nor the labs’ tests', (bundle, own) => {
  const modules = modulesOf(bundle);
  expect(modules).toContain(own);
  expect(modules).not.toContain('src/languages/list.ts');
  expect(modules).not.toContain('src/labs/registry.ts');
});

test('the command line’s single script holds every module that it loads late', () => {
  const script = readFileSync(packagePath('dist', 'program', 'main-script.js'), 'utf8');
  expect(script.match(/\bimport\("[^"]*"\)/g)).toBeNull();
});
