import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { digestOf } from '../../../src/submission/cache.ts';
import { NETWORK_PATCHES, TEST_PATCHES, withTestPatches } from '../../../src/submission/go/go-test/test-patches.ts';
import { patchedLibrary } from '../../../src/submission/go/patches/patched-library.ts';
import { findToolchain } from '../../../src/submission/go/toolchain.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
import { oldData } from '../../old-data.ts';

const installedGo = hasGo() ? findToolchain().version : undefined;
const folder = oldData();

describe.each([
  ['0.2.0', 'ac786471'],
  ['0.3.0', 'ef122b86'],
  ['0.4.0', '8ab10a49'],
  ['0.5.0', 'fcf94cb7'],
  ['0.5.0, with a handout of the staff', 'fcf94cb7/own-tests'],
  ['0.5.0, with tests that start processes', 'fcf94cb7/processes'],
])('in %s', (_, path) => {
  /** The folder has the references as they were in the release. */
  const cwd = join(folder, path);
  const tokens = readFileSync(join(cwd, 'tokens.txt'), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => line.split('\t') as [token: string, status: string, digest: string, options: string]);

  for (const [token, status, digest, options] of tokens) {
    test(`${token} ${options} was the run that it is today`, async ({ skip }) => {
      const go = /--go (\S+)/.exec(options)?.[1];
      skip(go !== undefined && installedGo !== go, `needs exactly Go ${go}`);
      const { stdout, stderr } = await labs(['replay', token, ...options.split(' '), '--reporter', 'json'], { cwd });
      expect(stdout, stderr).not.toBe('');
      expect(JSON.parse(stdout).parts[0].tests[0]).toMatchObject({ status, digest });
    });
  }
});

test('labs go test prints the orders, numbers and times of 0.5.0 with Go 1.26.8', async ({ skip }) => {
  skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
  const cwd = join(folder, 'fcf94cb7', 'processes');
  const { stdout, stderr } = await labs(
    'go test -machine wasm ./counter -v -run Chance -seed 2 -count 2 -jobs 1'.split(' '),
    {
      cwd,
    },
  );
  expect(stdout, stderr).toBe(readFileSync(join(cwd, 'go-test.txt'), 'utf8'));
});

// An archive has no patches, since they are TypeScript.
test.for([
  [4, 'the labs', 'ea3d3477dab2f405a9843dde8b60ecdb', []],
  [5, 'the labs', '132517021acad3a331333b0b77e33076', []],
  [5, 'labs with sockets', 'f6ea78e78f6429a87d4951c50a2d5a21', NETWORK_PATCHES],
  [5, 'a handout’s own tests', '5506ac535a7b2739d46984557046812c', TEST_PATCHES],
] as const)('edition %i patches Go 1.26.8 for %s as its release did', ([edition, , digest, further], { skip }) => {
  skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
  const toolchain = findToolchain(edition);
  const library = withTestPatches(toolchain, patchedLibrary(toolchain, true), further);
  expect(digestOf(...Object.values(library).sort())).toBe(digest);
});
