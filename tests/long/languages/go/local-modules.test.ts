import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { LAB_ENTRIES } from '../../../../src/runner/submission/lab-entries.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { HAS_SANDBOX, SANDBOX } from '../../../hostile/grade-hostile.ts';

testOnlyPorts();

const RAFT = LAB_ENTRIES.filter(({ name }) => name === 'raft');
const MODULE = 'module 6.824\n\ngo 1.19\n';
const TEST = ['2A/initial-election', '--jobs', '1'];

/** A file of Raft's that prints the constant `Text` of a package, so that the program contains it. */
const using = (path: string) => `package raft\n\nimport helper "${path}"\n\nfunc init() { println(helper.Text) }\n`;
const helper = (text: string) => `package helper\n\nconst Text = "marker-${text}"\n`;

/** The folder of a submission with the reference in `src`. Its neighbours are `../NAME`. */
function submissionWith(files: Record<string, string>): string {
  const folder = join(folderWith({}), 'ann');
  cpSync(packagePath('reference', 'go', 'src'), join(folder, 'src'), { recursive: true });
  changeFiles(folder, files);
  return folder;
}

/** The marker in the program that is built for Raft. */
async function markerOf(folder: string, how: 'at home' | 'in a sandbox' | 'handed in' = 'at home') {
  const submission = findSubmission(folder, { labs: RAFT, isHandedIn: how === 'handed in' });
  const { bundleFiles } = await submission.load(RAFT, { sandbox: how === 'at home' ? undefined : SANDBOX });
  return /marker-(\w+)-/.exec(readBundle(bundleFiles.raft).code)?.[1];
}

/** The environment of a machine whose proxy, a folder, has modules of one file. */
async function machineWith(modules: Record<string, { name: string; text: string }>) {
  const machine = folderWith({});
  for (const [module, { name, text }] of Object.entries(modules)) {
    const [path = '', version] = module.split('@');
    const stem = join(machine, 'proxy', path, '@v', `${version}`);
    mkdirSync(dirname(stem), { recursive: true });
    const zip = new ZipFile();
    zip.addBuffer(Buffer.from(text), `${module}/helper.go`);
    zip.end();
    writeFileSync(`${stem}.zip`, await buffer(zip.outputStream));
    writeFileSync(`${stem}.mod`, `module ${name}\n`);
    writeFileSync(`${stem}.info`, JSON.stringify({ Version: version }));
  }
  const GOPROXY = pathToFileURL(join(machine, 'proxy')).href;
  return { GOPROXY, GOMODCACHE: join(machine, 'modules'), GOSUMDB: 'off', GOFLAGS: '-modcacherw' };
}

describe.skipIf(!hasGo() || !HAS_SANDBOX)('a lab', () => {
  test('is built with the modules of go.work and of replace lines, without those that it does not need', async () => {
    const folder = submissionWith({
      'go.work': 'go 1.19\n\nuse (\n\t./src // the labs\n\t"./my log"\n\t./tools\n)\n',
      'src/go.mod': [
        MODULE,
        'require (\n\tinner v0.0.0\n\texample.org/gone v1.0.0\n\tgolang.org/x/sys v0.1.0\n)',
        'replace inner => ./inner',
        'replace example.org/gone => ../../gone',
        'replace golang.org/x/sys => github.com/golang/sys v0.1.0\n',
      ].join('\n'),
      'src/raft/more.go': using('dlog'),
      'my log/go.mod': 'module dlog\n\ngo 1.19\n',
      'my log/log.go': 'package dlog\n\nimport (\n\thelper "inner"\n)\n\nconst Text = helper.Text\n',
      'src/inner/go.mod': 'module inner\n',
      'src/inner/inner.go': helper('first-'),
      'tools/go.mod': 'module tools\n\nrequire example.org/absent v1.0.0\n',
    });
    expect(await markerOf(folder, 'handed in')).toBe('first');
    changeFiles(folder, { 'src/inner/inner.go': helper('second-') });
    expect(await markerOf(folder, 'handed in')).toBe('second');
  });

  test.each([
    ['a replace line', { 'src/go.mod': `${MODULE}require bob v0.0.0\nreplace bob => ../../bob\n` }, 'handed in'],
    ['a link', { 'src/go.mod': `${MODULE}require bob v0.0.0\nreplace bob => ../link\n` }, 'handed in'],
    ['go.work', { 'go.work': 'use ./src\nuse ../bob\n' }, 'in a sandbox'],
  ] as const)('reaches no folder outside the submission by %s', async (_, files, how) => {
    const folder = submissionWith({
      ...files,
      'src/raft/more.go': using('bob'),
      '../bob/go.mod': 'module bob\n',
      '../bob/bob.go': helper('bob-'),
    });
    symlinkSync('../bob', join(folder, 'link'));
    await expect(markerOf(folder, how)).rejects.toMatchObject({
      code: 'refused-replace',
      message: 'the folder of the module bob is not in the submission',
    });
    expect(await markerOf(folder)).toBe('bob');
  });

  test('keeps the version of its language beside a module for a later one', async () => {
    const loop = 'var p []*int; for i := 0; i < 2; i++ { p = append(p, &i) }; if p[0] != p[1] { panic("new loops") }';
    const folder = submissionWith({
      'go.work': 'use ./src\nuse ./dlog\n',
      'src/go.mod': MODULE,
      'src/raft/more.go': `${using('dlog')}\nfunc init() { ${loop} }\n`,
      'dlog/go.mod': 'module dlog\n\ngo 1.22\n',
      'dlog/log.go': helper(''),
    });
    expect((await resultIn(folder, TEST)).status).toBe('passed');
  });

  test('gets the common module that a local one requires, in the version that a replace line pins', async () => {
    const name = 'github.com/google/btree';
    const env = await machineWith({
      [`${name}@v1.0.1`]: { name, text: 'package btree\n' },
      [`${name}@v1.0.2`]: { name, text: helper('') },
    });
    const folder = submissionWith({
      'src/go.mod': `${MODULE}require dlog v0.0.0\nreplace dlog => ../dlog\nreplace ${name} => ${name} v1.0.2\n`,
      'src/raft/more.go': using('dlog'),
      'dlog/go.mod': `module dlog\n\nrequire ${name} v1.0.1\n`,
      'dlog/log.go': `package dlog\n\nimport helper "${name}"\n\nconst Text = helper.Text\n`,
    });
    expect((await resultIn(folder, [...TEST, '--host', 'process'], env)).status).toBe('passed');
  });
});

test.skipIf(!hasGo())('a fork in go.mod is compiled in place of its module', async () => {
  const env = await machineWith({ 'example.org/fork@v1.1.0': { name: 'example.org/ids', text: helper('fork') } });
  const folder = submissionWith({
    'src/go.mod': `${MODULE}require example.org/ids v1.0.0\nreplace example.org/ids => example.org/fork v1.1.0\n`,
    'src/raft/more.go': using('example.org/ids'),
    'src/own/own_test.go':
      'package own\nimport ("testing"; helper "example.org/ids")\nfunc TestA(t *testing.T) { t.Log(helper.Text) }',
    'src/untested/a.go': 'package a\nimport _ "example.org/ids"',
    'src/mistyped/a.go': 'package a\nimport _ "example.org/ids/absent"',
  });
  const cwd = join(folder, 'src');
  const go = (...args: string[]) =>
    execFileSync(join(findToolchain().root, 'bin', 'go'), args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: 'pipe',
    });
  go('mod', 'download', 'example.org/ids');
  expect((await labs(['go', 'test', '-v', '-jobs=1', './own'], { cwd, env })).stdout).toContain('marker-fork');
  // `go test` would download the module for one package, and finds no such package in it for the other.
  const elsewhere = { ...env, GOMODCACHE: folderWith({}) };
  expect((await labs(['go', 'test', './untested'], { cwd, env: elsewhere })).exitCode).toBe(0);
  expect((await labs(['go', 'test', './mistyped'], { cwd, env })).exitCode).toBe(1);
  expect((await resultIn(cwd, TEST, env)).status).toBe('passed');
});
