import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { EDITION } from '../../../src/harness/variation.ts';
import { digestOf } from '../../../src/submission/cache.ts';
import { GO_SOURCES, goSources, releasedEditions } from '../../../src/submission/go/go-sources.ts';
import { goEditionOf } from '../../../src/testkit/lab-test/edition.ts';
import { folderWith } from '../../cli/labs.ts';

/** The exit code and output of Node. With the flag, code in a linked `dist` takes this folder for its package. */
function node(cwd: string, ...args: string[]): string {
  const options = { cwd, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--preserve-symlinks', ...args], options);
  return `${status}: ${stdout}${stderr}`;
}

const freeze = (cwd: string, ...args: string[]) => node(cwd, 'scripts/freeze-go.mjs', ...args);

test('every released Go file is preserved, and an edition builds every file of src/sdk/go', () => {
  expect(freeze(packagePath(), '--check')).toBe('0: ');
});

test('the lists of released editions stay the same', () => {
  const digests = releasedEditions().map(({ edition, hashes }) => `${edition}: ${digestOf(...[...hashes].flat())}`);
  expect(digests).toMatchInlineSnapshot(`
    [
      "4: acf2d208db0276d585bf1786af86da9d",
      "5: 036c01808d0e26679d50d63823f37f0f",
      "6: a9afba040a88ae9d8efb863f16be508b",
      "7: 200b7c84e1c8cfffb95d38f52ff71114",
      "8: bbab71b11b89cfaf63e08a073288f484",
      "9: a3cc00465faed462b82bb4103d6ec909",
    ]
  `);
});

test('an edition that leaves the nodes alone keeps the Go code of the one before', () => {
  expect([1, 2, 3, 4, 5, 6].map((edition) => goEditionOf({ edition }))).toEqual([4, 4, 4, 4, 5, 5]);
});

test('an edition that is not released has today’s code', () => {
  const text = readFileSync(join(GO_SOURCES, 'prepare', 'guards.go'), 'utf8');
  expect(goSources(EDITION + 1, 'prepare').get('guards.go')).toBe(text);
});

test('a folder that a released edition lacks does not come from today’s code', () => {
  expect(() => goSources(4, 'print-costs')).toThrow("the Go code of edition 4 has no folder 'print-costs'");
});

describe('just after a release', () => {
  function releasedClone(): string {
    const cwd = folderWith({});
    for (const path of ['package.json', 'scripts/freeze-go.mjs', 'editions', 'src/sdk/go'])
      cpSync(packagePath(path), join(cwd, path), { recursive: true });
    for (const name of ['dist', 'node_modules']) symlinkSync(packagePath(name), join(cwd, name), 'junction');
    expect(freeze(cwd, '--release')).toMatch(/^0: /);
    execFileSync('git', ['init', '--quiet'], { cwd });
    return cwd;
  }

  function releasedTexts(cwd: string, path: string): string {
    const script = `import { goSources, releasedEditions } from './dist/submission/go/go-sources.js';
      for (const { edition } of releasedEditions()) console.log(goSources(edition).get(process.argv[1]));`;
    return node(cwd, '--input-type=module', '--eval', script, path);
  }

  const edit = (file: string) => appendFileSync(file, '// An edit.\n');

  test.each([
    ['an edit', 'labrpc/decode.go', edit],
    ['an edit', 'native/simulation/scheduler.go', edit],
    ['the removal', 'prepare/text.go', rmSync],
  ])('%s of %s is caught, and the named command gives each release its text back', (_, path, change) => {
    const cwd = releasedClone();
    const file = join(cwd, 'src/sdk/go', path);
    const before = releasedTexts(cwd, path);
    execFileSync('git', ['add', file], { cwd });
    change(file);
    expect(releasedTexts(cwd, path)).not.toBe(before);
    expect(freeze(cwd, '--check')).toMatch(/^1: src.*\.go has changed, but a release uses it: run `npm run freeze`\n$/);
    expect(freeze(cwd).match(/preserved/g)).toHaveLength(1);
    expect(releasedTexts(cwd, path)).toBe(before);
  });

  test('a new file is reported until an edition builds it', () => {
    const cwd = releasedClone();
    writeFileSync(join(cwd, 'src/sdk/go/labrpc/more.go'), 'package labrpc\n');
    expect(freeze(cwd, '--check')).toMatch(/^1: no edition builds src.*more\.go yet/);
  });

  test('a copy that no edition needs is reported and removed', () => {
    const cwd = releasedClone();
    const copy = join(cwd, 'editions/go-4/more.go');
    writeFileSync(copy, 'package more\n');
    expect(freeze(cwd, '--check')).toMatch(/^1: no edition needs editions.*more\.go/);
    freeze(cwd);
    expect(existsSync(copy)).toBe(false);
  });

  test('an edited copy is caught, and a clone without its history cannot restore it', () => {
    const cwd = releasedClone();
    edit(join(cwd, 'editions/go-4/labrpc/labrpc.go'));
    expect(freeze(cwd, '--check')).toMatch(/^1: editions.*labrpc\.go has changed/);
    expect(freeze(cwd)).toMatch(/^2: git does not have the released labrpc\/labrpc\.go/);
  });
});
