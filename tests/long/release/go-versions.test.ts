import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { minorVersion, NEWEST_GO, OLDEST_GO } from '../../../src/languages/go/release/versions.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

testOnlyPorts();

const ELECTION = '2A/initial-election';
const installed = hasGo() ? findToolchain() : { root: '', version: '' };
const minor = minorVersion(installed.version);
const reference = changedReference({});

const withPath = (folder: string) => ({ PATH: `${folder}${delimiter}${process.env.PATH}` });

/** The environment in which a command is this shell script, and `$GO` the real one. */
function withShim(script: string, name = 'go') {
  const folder = folderWith({ [name]: `#!/bin/sh\nGO='${join(installed.root, 'bin', 'go')}'\n${script}\n` });
  chmodSync(join(folder, name), 0o755);
  return withPath(folder);
}

const calledVersion = (version: string) => `"$GO" "$@" | sed '1s/.*/${version}/'`;

const newerGo = (version: string) => ({ ...withShim(calledVersion(version)), GOTOOLCHAIN: 'local' });

/** A copy of the installed Go, made of links, in which files below `src` are changed. */
function changedGo(changes: Record<string, (text: string) => string>, root = join(folderWith({}), 'go')) {
  const open = (folder: string) => {
    rmSync(join(root, folder), { force: true });
    mkdirSync(join(root, folder), { recursive: true });
    for (const name of readdirSync(join(installed.root, folder)))
      symlinkSync(join(installed.root, folder, name), join(root, folder, name));
  };
  const folders = Object.keys(changes).flatMap((file) =>
    file.split('/').map((_, i, names) => join('src', ...names.slice(0, i))),
  );
  for (const folder of new Set(['.', ...folders])) open(folder);
  for (const [file, change] of Object.entries(changes)) {
    const path = join(root, 'src', file);
    const text = readFileSync(path, 'utf8');
    expect(change(text)).not.toBe(text);
    rmSync(path);
    writeFileSync(path, change(text));
  }
  return { GOROOT: root };
}

async function doctorOn(env: Record<string, string>, cwd = reference) {
  const { stdout } = await labs(['doctor', '--json'], { cwd, env });
  return JSON.parse(stdout).checks.find(({ name }) => name === 'go');
}

/** Grades Raft's election for a class of one. */
async function grade(src: string, env: Record<string, string> = {}) {
  const grade = { seeds: [1], heldOutSeeds: 0 };
  const parts = { '2A': { points: 1, tests: { [ELECTION]: 1 } } };
  const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: '2022', grade, parts }) });
  cpSync(src, join(cwd, 'class', 'ann', 'src'), { recursive: true });
  const { stdout, stderr } = await labs(['grade', 'class', '--parts', '2A', '--out', 'run'], { cwd, env });
  const [{ status, score }] = JSON.parse(readFileSync(join(cwd, 'run', 'grades.json'), 'utf8')).submissions;
  return { status, score, output: stdout + stderr };
}

it.skipIf(!hasGo()).each([
  ['is installed', () => withShim(calledVersion('go1.26.8')), 'Go 1.26.8 is too old', 'run `go env -w GOTOOLCHAIN'],
  ['is in the environment', () => ({ GOTOOLCHAIN: 'go1.26.8' }), 'GOTOOLCHAIN chooses Go 1.26.8', 'set GOTOOLCHAIN'],
  [
    'is in Go’s settings',
    () => ({ GOTOOLCHAIN: '', GOENV: join(folderWith({ env: 'GOTOOLCHAIN=go1.26.8+auto\n' }), 'env') }),
    'GOTOOLCHAIN chooses Go 1.26.8',
    'run `go env -w GOTOOLCHAIN',
  ],
])('an older Go that %s is refused, with the way to a newer one', async (_, env, message, remedy) => {
  const { exitCode, stderr } = await labs(['test', ELECTION], { cwd: reference, env: env() });
  expect(stderr).toContain(message);
  expect(stderr).toContain(`labs works with Go ${OLDEST_GO}: ${remedy}=go${NEWEST_GO}`);
  expect(exitCode).toBe(2);
});

it.skipIf(!MACHINES.includes('native'))(
  'a new Go that the virtual clock does not fit gets the real clock',
  async () => {
    const renamed = changedGo({ 'runtime/select.go': (text) => text.replace('cheaprandn(', '(cheaprandn)(') });
    const cwd = folderWith({
      'go.mod': 'module m\n\ngo 1.19\n',
      'a_test.go': 'package a\nimport "testing"\nfunc TestA(t *testing.T) { t.Error("red") }',
    });
    const env = { ...renamed, ...newerGo('go1.99') };
    const { stdout, stderr } = await labs(['go', 'test', '-vet=off'], { cwd, env });
    expect(stdout, stderr).toMatch(/a_test\.go:3: red\n.*the real clock decided .* a version of Go for which/s);
  },
);

describe.skipIf(!hasGo())('a Go that labs does not work with', () => {
  it.skipIf(!HAS_SANDBOX).each([
    [
      'has renamed what a patch needs',
      'sync/mutex.go',
      (text) => text.replace(') Unlock() {', ') Release() {'),
      /has no function Mutex\.Unlock/,
    ],
    [
      'does not compile with a patch',
      'runtime/os_js.go',
      (text) => `${text}\nvar labsSeed int\n`,
      /labsSeed redeclared/,
    ],
  ])('and %s is named by every command, and costs no points', async (_, file, change, reason) => {
    const env = changedGo({ [file]: change });
    const cwd = changedReference({});
    const [test, ci] = [await labs(['test', ELECTION], { cwd, env }), await labs(['ci', ELECTION], { cwd, env })];
    const [doctor, graded] = [await doctorOn(env), await grade(cwd, env)];
    for (const output of [test.stderr, ci.stdout, doctor.detail, graded.output]) {
      expect(output).toMatch(/labs does not work with this installation of Go/);
      expect(output).toMatch(reason);
      expect(output).toContain(`labs works with Go ${OLDEST_GO}`);
    }
    expect([test.exitCode, ci.exitCode, doctor.state, graded.status, graded.score]).toEqual([
      2,
      4,
      'bad',
      'incomplete',
      null,
    ]);
  });

  it('is found out before the tests run if it is untested, and compiles correct code to a program that fails', async () => {
    const forgets = (text: string) => text.replace('concreteTypeToName.LoadOrStore(', 'new(sync.Map).LoadOrStore(');
    const env = { ...changedGo({ 'encoding/gob/type.go': forgets }), ...newerGo('go1.99.0') };
    const { exitCode, stderr } = await labs(['test', ELECTION], { cwd: reference, env });
    expect(stderr).toMatch(
      /labs does not work with Go 1\.99\.0.*\na correct program fails in the simulator: .*gob does not encode/,
    );
    expect(exitCode).toBe(2);
  });

  it('still runs the labs that need none of the patches that do not match', async () => {
    const renamed = changedGo({ 'os/tempfile.go': (text) => text.replaceAll('nextRandom', 'randomSuffix') });
    const env = { ...renamed, ...newerGo('go1.99.0') };
    const { stdout } = await labs(['test', '1/wc', ELECTION, '--seeds', '1', '--reporter', 'json'], {
      cwd: reference,
      env,
    });
    const [wc, election] = JSON.parse(stdout).parts.flatMap(({ tests }) => tests);
    expect([wc.status, election.status]).toEqual(['inconclusive', 'passed']);
    expect(wc.failure.actual).toContain('has no function nextRandom');
    expect(await doctorOn(env)).toMatchObject({ state: 'poor', detail: expect.stringContaining('only for MapReduce') });
  });
});

describe.skipIf(!hasGo())('the usual ways to have Go', () => {
  const status = async (env: Record<string, string>, cwd = reference) => (await resultIn(cwd, [ELECTION], env)).status;
  const MANAGER =
    'if [ -f .tool-versions ]; then exec "$GO" "$@"; fi; echo "No version is set for command go" >&2; exit 126';

  it('a version manager chooses by the working directory, and its complaint is shown', async () => {
    const env = withShim(MANAGER);
    await expect(status(env)).rejects.toThrow(/does not work\nNo version is set for command go/);
    expect(await status(env, changedReference({ '.tool-versions': 'golang 1.27.5' }))).toBe('passed');
  });

  it('a toolchain may lie in the module cache', async () => {
    const GOMODCACHE = folderWith({});
    expect(await status({ ...changedGo({}, join(GOMODCACHE, 'golang.org', 'toolchain@v0.0.1')), GOMODCACHE })).toBe(
      'passed',
    );
  });

  it('GOTOOLCHAIN chooses a release, and a distribution’s suffix is no part of an autograder’s pin', async () => {
    const cwd = folderWith({ env: 'GOTOOLCHAIN=go1.27.1+auto\n' });
    const other = withShim(
      `export GOTOOLCHAIN=local GOTOOLCHAIN_INTERNAL_SWITCH_VERSION=; ${calledVersion('go1.27.1 X:nodwarf5')}`,
      'go1.27.1',
    );
    const env = { ...other, GOENV: join(cwd, 'env'), GOTOOLCHAIN: '' };
    expect((await labs(['export', 'classroom50', '2A', '--course', '2022', '--out', 'out'], { cwd, env })).stderr).toBe(
      '',
    );
    expect(readFileSync(join(cwd, 'out', 'labs.env'), 'utf8')).toContain('\nGO_VERSION=1.27.1\n');
  });
});

describe.skipIf(!hasGo() || !HAS_SANDBOX)('a go.mod that names a later Go', () => {
  const vendored = (version: string) => ({
    'go.mod': `module 6.824\n\ngo ${version}\n\ntoolchain go${version}\n\nrequire example.com/ids v1.0.0\n`,
    'vendor/modules.txt': '# example.com/ids v1.0.0\n## explicit; go 1.21\nexample.com/ids\n',
    'vendor/example.com/ids/ids.go': 'package ids\n',
    'raft/ids.go': 'package raft\n\nimport _ "example.com/ids"\n',
  });

  it.each([
    ['patch release', { 'go.mod': `module 6.824\n\ngo 1.${minor}.99\n` }],
    ['patch release, with vendor', vendored(`1.${minor}.99`)],
    ['minor version, with vendor', vendored(`1.${minor + 1}.0`)],
  ])('gets its points: %s', async (_, changes) => {
    expect(await grade(changedReference(changes))).toMatchObject({ status: 'graded', score: 1 });
  });

  it('gets no verdict if the code needs that Go, while an error with the installed one costs the points', async () => {
    const code = { 'raft/later.go': 'package raft\n\nimport "sync"\n\nvar _ = new(sync.WaitGroup).Later\n' };
    const later = await grade(changedReference({ ...code, 'go.mod': `module 6.824\n\ngo 1.${minor + 1}.0\n` }));
    expect(later.output).toContain(`asks for Go 1.${minor + 1}.0, and does not compile with Go ${installed.version}`);
    expect([later.score, (await grade(changedReference(code))).score]).toEqual([null, 0]);
  });
});

it.skipIf(!hasGo())(
  'the rewrite of the WebAssembly changes no digest, and each setting has its own module',
  async () => {
    const cwd = changedReference({});
    const XDG_CACHE_HOME = folderWith({});
    const digests = async (LABS_GO_REWRITE: string) => {
      const args = [
        'test',
        '2B/backup',
        '2C/unreliable-agree',
        '2D/snapshot-basic',
        '--seeds',
        '1',
        '--reporter',
        'json',
      ];
      const { stdout, stderr, exitCode } = await labs(args, { cwd, env: { XDG_CACHE_HOME, LABS_GO_REWRITE } });
      expect(exitCode, stderr).toBe(0);
      return JSON.parse(stdout).parts.flatMap(({ tests }) => tests.map(({ digest }) => digest));
    };
    expect(await digests('off')).toEqual(await digests('on'));
    const cache = join(XDG_CACHE_HOME, 'labs');
    const modules = readdirSync(cache).filter((name) => /^go-[0-9a-f]+-.*\.wasm$/.test(name));
    expect(new Set(modules.map((name) => readFileSync(join(cache, name)).length)).size).toBe(2);
  },
);
