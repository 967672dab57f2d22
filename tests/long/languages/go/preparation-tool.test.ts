import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { findLabTree } from '../../../../src/languages/go/build/go-target.ts';
import { makeOverlay } from '../../../../src/languages/go/build/overlay.ts';
import { preparationTool } from '../../../../src/languages/go/build/preparation-tool.ts';
import { runTool } from '../../../../src/languages/go/build/run-tool.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { minorVersion } from '../../../../src/languages/go/release/versions.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { useOwnCache } from '../../../own-cache.ts';

useOwnCache();

const importing = (name: string, path: string) => `package ${name}\n\nimport _ "${path}"\n`;

function moduleWith(files: Record<string, string>): string {
  const unused = { 'old/old.go': 'package old\n', 'timers/timers.go': 'package timers\n' };
  return folderWith({ 'go.mod': 'module 6.824\n', ...unused, ...files });
}

/** The student's files that are prepared for Raft's lab → what the compiler reads. */
async function preparedIn(folder: string): Promise<Record<string, Buffer>> {
  const [target, toolchain] = [known(findLabTree(folder), 'hand-out'), findToolchain()];
  const module = { prefix: '6.824', language: '1.16', unreachable: [] };
  const request = { target, toolchain, entry: 'raft', module, extras: [], workFolder: folderWith({}) };
  const { replace } = makeOverlay({ ...request, preparationTool: await preparationTool(toolchain, false) });
  const own = Object.entries(replace).filter(
    ([path]) => path.startsWith(target.root) && !/labs_[\w-]+\.go$/.test(path),
  );
  return Object.fromEntries(own.map(([path, copy]) => [relative(target.root, path), readFileSync(copy)]));
}

const NAMES =
  'linux a_linux a_js a_wasm a_js_wasm a_js_amd64 a_linux_wasm a_amd64_linux a_linux_log a_unix a_linux.pb a_'.split(
    ' ',
  );
const HEADERS = [
  ...[
    'js',
    '!js',
    'unix',
    'linux && go1.18',
    '!go1.18',
    'go1.999',
    'gc && !cgo',
    'mine',
    'ignore',
    'darwin || wasm',
  ].map((expression) => `//go:build ${expression}\n\n`),
  '// A licence.\n\n//go:build windows\n',
  '/* A licence. */\n//go:build linux\r\n\r\n',
  '/*\n//go:build linux\n*/\n\n',
  '// go:build linux\n\n',
  '// +build linux darwin\n\n',
  '// +build js linux\n// +build amd64\n\n',
  '// +build linux\n',
  '/* A licence. */\n\n// +build linux\n\n',
  '// +build linux\n//go:build js\n\n',
];

describe.skipIf(!hasGo())('the preparation tool', () => {
  test('prepares the packages that a lab imports, and no others', async () => {
    const folder = moduleWith({
      'raft/raft.go': importing('raft', '6.824/lög'),
      'lög/log.go': importing('log', '../timers'),
    });
    expect(Object.keys(await preparedIn(folder)).sort()).toEqual(['lög/log.go', 'raft/raft.go', 'timers/timers.go']);
  });

  test.each([
    ['a package of the course', '6.824/porcupine'],
    ['another module', 'example.com/ids'],
  ])('prepares every package if %s could import it', async (_, path) => {
    const files = {
      'raft/raft.go': importing('raft', path),
      'porcupine/more.go': importing('porcupine', '6.824/timers'),
    };
    expect(Object.keys(await preparedIn(moduleWith(files))).sort()).toEqual([
      'old/old.go',
      'raft/raft.go',
      'timers/timers.go',
    ]);
  });

  test('chooses the files that Go chooses', async () => {
    const toolchain = findToolchain();
    const files = [...NAMES.map((name) => [name, '']), ...HEADERS.map((header, index) => [`h${index}`, header])];
    const sources = Object.fromEntries(files.map(([name, header]) => [`p/${name}.go`, `${header}package p\n`]));
    const cwd = folderWith({ 'go.mod': 'module m\n', ...sources });
    const env = { ...toolchain.environment, GOOS: 'js', GOARCH: 'wasm' };
    const listed = JSON.parse(
      execFileSync('go', ['list', '-json', '-tags=mine', './p'], { cwd, env, encoding: 'utf8' }),
    );
    const request = {
      Module: 'm',
      Parts: ['p'],
      GoTest: 'program',
      Tags: ['mine'],
      GoMinor: String(minorVersion(toolchain.version)),
    };
    const answer = runTool(await preparationTool(toolchain, false), toolchain, cwd, request);
    expect(answer('dropped').map(([path]) => String(path).slice(2))).toEqual(listed.IgnoredGoFiles);
    expect(listed.IgnoredGoFiles.length).toBeGreaterThan(10);
  });

  test('copies a registration of several lines into one, without its comments', async () => {
    const source = 'package raft\n\nfunc f() {\n\tgob.Register(Op{\n\t\tKey: "a", // b\n\t})\n}\n';
    const prepared = await preparedIn(moduleWith({ 'raft/raft.go': source }));
    expect(String(prepared['raft/raft.go'])).toContain(
      '}; func init() { if !labsnode.HasOwnProcesses.Holds() { gob.Register(Op{ Key: "a", }); } }\n',
    );
  });

  test('keeps the bytes of a file that is not UTF-8', async () => {
    const folder = moduleWith({ 'raft/raft.go': '' });
    const bytes = Buffer.from('package raft\n\n// \xd1\xa1\xbe\xd9\n', 'latin1');
    writeFileSync(join(folder, 'raft', 'raft.go'), bytes);
    expect((await preparedIn(folder))['raft/raft.go']).toEqual(bytes);
  });

  test('reads code that is nested a thousand times, and blames the code for much more', async () => {
    const nested = (depth: number) =>
      moduleWith({ 'raft/raft.go': `package raft\n\nvar x = ${'('.repeat(depth)}1${')'.repeat(depth)}\n` });
    expect(String((await preparedIn(nested(1_000)))['raft/raft.go'])).toContain('labsnode');
    await expect(preparedIn(nested(90_000))).rejects.toMatchObject({ code: 'build-limit' });
  });
});
