import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fromBuffer } from 'yauzl';
import { packagePath } from '../../../src/base/package-path.ts';
import { writeFiles } from '../../../src/class/autograders/archives.ts';
import {
  type AutograderParts,
  autolabAutograder,
  classroom50Autograder,
  gradescopeAutograder,
} from '../../../src/class/autograders/autograder.ts';
import { limitWarnings, sizeWarnings } from '../../../src/class/autograders/platform-limits.ts';
import { NEWEST_GO } from '../../../src/languages/go/release/versions.ts';
import { folderWith, labs, raftModule } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { lockHandout } from '../../go/lock-handout.ts';
import { PUBLIC_FILES } from '../../tiny-lab.ts';

/** Fails every test at once. */
const BROKEN = raftModule('throw new Error(`no Raft yet`);');

const PARTS: AutograderParts = {
  config: readFileSync(packagePath('grading.config.json'), 'utf8'),
  parts: ['2A'],
  tool: Buffer.from('the packed tool'),
  nodeVersion: '26.15.1',
  timeoutS: 570,
};

/**
 * A folder with `labs` in it, like the one that an installation puts on the path, or with another program of that name.
 */
function installed(script?: string): { PATH: string; LABS_COMMAND: string } {
  const folder = folderWith(script === undefined ? {} : { labs: script });
  const command = join(folder, 'labs');
  if (script === undefined) symlinkSync(packagePath('bin', 'labs.js'), command);
  else chmodSync(command, 0o755);
  return { PATH: `${folder}:${process.env.PATH}`, LABS_COMMAND: command };
}

/** The environment in which these commands are shell scripts. */
function withCommands(scripts: Record<string, string>): { PATH: string } {
  const folder = folderWith({});
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return { PATH: `${folder}:${process.env.PATH}` };
}

/** The autograders' systems have these programs, but a machine that runs the tests may lack them. */
const lacks = (program: string) => spawnSync(program, ['--version']).error !== undefined;

interface Ended {
  exitCode: number | null;
  output: string;
}

function start(command: string, args: string[], cwd: string, env: Record<string, string>): ChildProcess {
  return spawn(command, args, {
    cwd,
    env: { ...process.env, NO_COLOR: '1', GITHUB_ACTIONS: '', ...env },
    detached: true,
  });
}

function ended(child: ChildProcess): Promise<Ended> {
  let output = '';
  child.stdout?.on('data', (text) => {
    output += text;
  });
  return new Promise((resolve) => child.on('close', (exitCode) => resolve({ exitCode, output })));
}

describe('gradescope', () => {
  /** A folder with the layout of Gradescope's containers. */
  function container(submission: Record<string, string>): string {
    const root = folderWith(
      Object.fromEntries(Object.entries(submission).map(([path, text]) => [`submission/${path}`, text])),
    );
    writeFiles(join(root, 'source'), gradescopeAutograder(PARTS));
    cpSync(join(root, 'source', 'run_autograder'), join(root, 'run_autograder'));
    return root;
  }

  const run = (root: string, env: Record<string, string>) =>
    start(join(root, 'run_autograder'), [], root, { LABS_AUTOGRADER: root, ...env });

  const resultsOf = (root: string) => JSON.parse(readFileSync(join(root, 'results', 'results.json'), 'utf8'));

  function expectNoVerdict(root: string): void {
    const results = resultsOf(root);
    expect(results.score).toBe(0);
    expect(results.tests, 'a hidden test withholds the total').toMatchObject([{ score: 0, visibility: 'hidden' }]);
    expect(results.output).toContain('a fault of the infrastructure, not of the submission');
    expect(results.extra_data.infrastructure_error).toBe(true);
  }

  it('grades by the course’s config, and tells lateness by the time of submission', async () => {
    const config = '{"version": 1, "parts": {"2A": {"points": 1000, "tests": {"2A/re-election": 1000}}}}';
    const root = container({ 'raft.ts': BROKEN, 'grading.config.json': config, 'results.json': '{"score": 1000}' });
    const metadata = {
      created_at: '2026-11-22T20:00:00.000000-05:00',
      submission_method: 'upload',
      assignment: { due_date: '2026-11-22T19:00:00.000000-05:00', late_due_date: null, total_points: '20.0' },
      users: [{ email: 'a@x.edu', id: 1, name: 'A' }],
    };
    writeFileSync(join(root, 'submission_metadata.json'), JSON.stringify(metadata));
    const { exitCode, output } = await ended(run(root, installed()));
    expect(exitCode, output).toBe(0);
    const results = resultsOf(root);
    expect(results.tests.map(({ max_score, score }: Record<string, number>) => [max_score, score])).toEqual(
      [2, 2, 2, 1, 1, 1, 1, 1, 1, 1].map((points) => [points, 0]),
    );
    expect(results.tests[0].extra_data.runs, 'the seeds of labs test').toBe(4);
    expect(results.output).toContain('submitted 1 h 0 min after the due date');
    expect(results.tests[0].output).toContain('raft.ts:3');
    expect(results.tests[0].output).toMatch(
      /replay {4}labs replay 2A\/initial-election@1v\d+ --course 2022 --suite all --no-strict$/,
    );
  });

  it('gives zeros with a reason to what does not build, which may lie in a subfolder', async () => {
    const root = container({ 'report.md': '', 'lab2/raft.ts': 'export const x = ;\n' });
    await ended(run(root, installed()));
    const { tests, extra_data } = resultsOf(root);
    expect(tests).toHaveLength(10);
    expect(tests[0]).toMatchObject({ score: 0, status: 'failed' });
    expect(tests[0].output).toContain(' lab2/raft.ts:1:18');
    expect(extra_data.is_complete).toBe(true);
  });

  it.skipIf(!hasGo())('withholds the total when a Go module cannot be downloaded, also for loose files', async () => {
    const root = container({
      'go.mod': 'module 6.824\n\ngo 1.19\n\nrequire github.com/google/btree v1.999.0\n',
      'raft.go': 'package raft\n\nimport _ "github.com/google/btree"\n',
    });
    await ended(run(root, { ...installed(), GOPROXY: 'off' }));
    const { tests, extra_data } = resultsOf(root);
    expect(tests[0].output).toContain('cannot be downloaded');
    expect([tests[0].status, tests.at(-1).visibility, extra_data.is_complete]).toEqual([undefined, 'hidden', false]);
  });

  it('killed in the middle, leaves an infrastructure error without points', async () => {
    const root = container({ 'raft.ts': BROKEN });
    const child = run(root, installed());
    const end = ended(child);
    while (!existsSync(join(root, 'results', 'results.json'))) await new Promise((resolve) => setTimeout(resolve, 5));
    process.kill(-(child.pid as number), 'SIGKILL');
    expect((await end).exitCode).toBeNull();
    expectNoVerdict(root);
  });

  it.each([
    ['is killed', 'kill -9 $$'],
    ['fails', 'exit 2'],
  ])('leaves the same when labs %s', async (_, command) => {
    const root = container({ 'raft.ts': BROKEN });
    expect((await ended(run(root, installed(`#!/bin/bash\n${command}\n`)))).exitCode).toBe(0);
    expectNoVerdict(root);
  });

  it.each([
    ['2.27', /needs glibc 2\.28; the base image has glibc 2\.27\n.*Ubuntu 20\.04/],
    ['2.9', /has glibc 2\.9/],
    ['2.28', /^apt-get update/],
    ['2.35', /^apt-get update/],
  ])('sets up an image only if Node can run there: glibc %s', async (version, words) => {
    const root = container({});
    const env = withCommands({ getconf: `echo glibc ${version}`, 'apt-get': 'echo apt-get "$@"; exit 1' });
    const { output } = await ended(
      start('bash', ['-c', 'source/setup.sh 2>&1'], root, { ...env, LABS_AUTOGRADER: root }),
    );
    expect(output).toMatch(words);
  });

  it('replaces what an earlier run has left before anything else', async () => {
    const root = container({ 'raft.ts': BROKEN });
    mkdirSync(join(root, 'results'));
    writeFileSync(join(root, 'results', 'results.json'), '{"score": 9}');
    await ended(run(root, installed('#!/bin/bash\nexit 3\n')));
    expectNoVerdict(root);
  });
});

describe.skipIf(lacks('python3'))('classroom50', () => {
  const IDENTITY = {
    CLASSROOM: 'c',
    ASSIGNMENT: 'raft',
    SUBMISSION_TAG: 'submit/1',
    COMMIT_URL: 'https://x/c',
    RELEASE_URL: 'https://x/r',
    REVIEW_URL: '',
  };
  const run = (checkout: string, env: Record<string, string>) => {
    const bundle = folderWith({});
    writeFiles(bundle, classroom50Autograder(PARTS));
    return ended(start('python3', [join(bundle, 'autograder.py')], checkout, { ...IDENTITY, ...env }));
  };

  it.each([
    ['right', 0],
    ['wrong', 3],
  ])('on a runner with an old Node, downloads the pinned one, whose checksum is %s', async (checksum, code) => {
    const name = `node-v${PARTS.nodeVersion}-${process.platform}-${process.arch}`;
    const release = join(folderWith({}), `v${PARTS.nodeVersion}`);
    mkdirSync(join(release, name, 'bin'), { recursive: true });
    symlinkSync(process.execPath, join(release, name, 'bin', 'node'));
    execFileSync('tar', ['czf', `${name}.tar.gz`, name], { cwd: release });
    const digest = hash('sha256', checksum === 'right' ? readFileSync(join(release, `${name}.tar.gz`)) : '');
    writeFileSync(join(release, 'SHASUMS256.txt'), `${digest}  ${name}.tar.gz\n`);
    const checkout = folderWith({ 'raft.ts': BROKEN });
    const env = {
      ...installed(),
      ...withCommands({ node: 'echo v24.24.0' }),
      NODEJS_ORG_MIRROR: `file://${dirname(release)}`,
    };
    const { exitCode, output } = await run(checkout, env);
    expect([exitCode, existsSync(join(checkout, 'result.json'))], output).toEqual([code, code === 0]);
  });

  it('exits with 0 when there is a verdict, which is in result.json', async () => {
    const checkout = folderWith({ 'raft.ts': BROKEN, 'result.json': '{"score": 99}' });
    const { exitCode, output } = await run(checkout, installed());
    expect(exitCode, output).toBe(0);
    const result = JSON.parse(readFileSync(join(checkout, 'result.json'), 'utf8'));
    expect(result).toMatchObject({ schema: 'classroom50/result/v1', score: 0, 'max-score': 13, review: 'https://x/c' });
    expect(readFileSync(join(checkout, 'release-body.md'), 'utf8')).toContain('Exact points: 0 of 13.');
  });

  it.each([
    ['the harness fails', 'exit 3', 3],
    ['a checker could not decide', 'exit 4', 4],
    ['labs is killed', 'kill -9 $$', 3],
  ])('exits with another code and leaves no result when %s', async (_, command, code) => {
    const checkout = folderWith({ 'raft.ts': BROKEN, 'result.json': '{"score": 99}' });
    expect((await run(checkout, installed(`#!/bin/bash\n${command}\n`))).exitCode).toBe(code);
    expect(existsSync(join(checkout, 'result.json'))).toBe(false);
  });
});

describe.skipIf(lacks('make'))('autolab', () => {
  it('prints the scores on the last line', async () => {
    const folder = folderWith({ 'handin/raft.ts': BROKEN });
    const { makefile, archive } = autolabAutograder(PARTS);
    writeFiles(folder, [...archive, { ...makefile, path: 'Makefile' }]);
    execFileSync('tar', ['czf', 'handin.tgz', '-C', 'handin', '.'], { cwd: folder });
    execFileSync('tar', ['cf', 'autograde.tar', 'autograde'], { cwd: folder });
    const { exitCode, output } = await ended(start('make', ['--silent'], folder, installed()));
    expect(exitCode, output).toBe(0);
    expect(output.trimEnd().split('\n').at(-1)).toBe('{"scores":{"2A":0},"scoreboard":[0,0]}');
    expect(output).toContain('2A/initial-election');
  });

  // Another user's own processes would count against the limit.
  it.skipIf(lacks('prlimit') || process.getuid?.() !== 0)('takes one job under its limit of 100 processes', () => {
    const script =
      "import('./src/runner/execution/usual-jobs.ts').then(({ usualJobs }) => process.exit(usualJobs() + 10))";
    expect(spawnSync('prlimit', ['--nproc=100', process.execPath, '-e', script], { cwd: packagePath() }).status).toBe(
      11,
    );
  });

  it.each([
    ['echo v24.24.0', 'Node v24.24.0'],
    ['exit 127', 'no Node that starts'],
  ])('says what the image lacks if its node does: %s', async (node, words) => {
    const folder = folderWith({ 'raft.ts': BROKEN });
    execFileSync('tar', ['czf', 'handin.tgz', 'raft.ts'], { cwd: folder });
    writeFiles(folder, autolabAutograder(PARTS).archive);
    expect((await ended(start('bash', ['autograde/grade.sh'], folder, withCommands({ node })))).output).toBe(
      `the grading image has ${words}, but needs Node 26, and for that glibc 2.28 (Ubuntu 20.04): ask the staff\n{"scores":{"2A":null}}\n`,
    );
  });

  it('prints blank scores when there is no verdict, because Autolab would release zeros otherwise', async () => {
    const folder = folderWith({ 'handin.tgz': 'no archive' });
    writeFiles(folder, autolabAutograder(PARTS).archive);
    const { exitCode, output } = await ended(start('bash', ['autograde/grade.sh'], folder, installed()));
    expect(exitCode).toBe(0);
    expect(output).toBe(
      'handin.tgz cannot be unpacked: hand in the folder with your code as a .tgz\n{"scores":{"2A":null}}\n',
    );
  });
});

it.runIf(hasGo())('after the warm-up, a job compiles no library', async () => {
  const source = folderWith({});
  const go = execFileSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).trim();
  writeFiles(source, gradescopeAutograder({ ...PARTS, goVersion: go.slice('go'.length) }));
  const env = { ...installed(), XDG_CACHE_HOME: folderWith({}) };
  expect(await ended(start('bash', ['warm-up.sh', 'vm'], source, env))).toEqual({ exitCode: 0, output: '' });
  const job = 'labs ci TestManyClientsUnreliable --seeds 1 --host vm 2>&1';
  const { exitCode, output } = await ended(start('sh', ['-c', job], lockHandout(), env));
  expect(exitCode, output).toBe(0);
  expect(output).not.toContain('compiling Go’s library');
});

describe('labs export', () => {
  it('packs the same bytes in every time zone', () => {
    const script = `const { zip } = await import('./src/class/autograders/archives.ts');
      console.log((await zip([{ path: 'a', content: Buffer.from('a') }])).toString('hex'));`;
    const [east, west] = ['Asia/Tokyo', 'America/New_York'].map((TZ) =>
      execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: packagePath(), env: { TZ } }),
    );
    expect(east).toEqual(west);
  });

  it('puts the files at the root of the zip, the scripts executable', async () => {
    const out = join(folderWith({}), 'made', 'autograder.zip');
    expect((await labs(['export', 'gradescope', '2', '--out', out])).exitCode).toBe(0);
    const entries = await new Promise<Record<string, string>>((resolve, reject) => {
      fromBuffer(readFileSync(out), {}, (error, zip) => {
        if (error) return reject(error);
        const modes: Record<string, string> = {};
        zip.on('entry', (entry) => {
          modes[entry.fileName] = ((entry.externalFileAttributes >>> 16) & 0o777).toString(8);
        });
        zip.on('end', () => resolve(modes));
      });
    });
    expect(entries).toEqual({
      'setup.sh': '755',
      run_autograder: '755',
      'grading.config.json': '644',
      'labs.env': '644',
      'labs.tgz': '644',
      'warm-up.sh': '755',
    });
  });

  it.each([
    ['an option', () => folderWith({}), ['--course', '2026'], '2026', 'raft/election'],
    ['a handout', () => folderWith({ 'src/go.mod': '', 'src/raft1/raft.go': '' }), [], '2026', 'raft/election'],
    ['nothing, since the config of our repository does not count', () => packagePath(), [], '2022', 'kvraft/service'],
  ])('takes the year from %s, and lists what it will grade', async (_, folderOf, options, course, lab) => {
    const out = folderWith({});
    const { stdout, stderr } = await labs(['export', 'classroom50', '3A', '--out', out, ...options], {
      cwd: folderOf(),
    });
    expect(JSON.parse(readFileSync(join(out, 'grading.config.json'), 'utf8'))).toEqual({ version: 1, course });
    expect(stdout).toMatch(new RegExp(`\\(${course}\\):\n  3A  ${lab}, \\d+ points`));
    expect(stderr.includes('no year is given')).toBe(course === '2022');
  });

  it.each([
    ['gradescope kv', 0, /WebAssembly machine grades them in a container without namespaces/],
    ['autolab kv --machine wasm', 0, /WebAssembly machine grades them\./],
    ['classroom50 mr', 0, /native machine grades them/],
    ['gradescope mr --machine native', 0, /no submission will get a verdict/],
    ['gradescope mr --machine native --allow-weaker-sandbox', 0, /native machine grades.*can reach the network/s],
    ['gradescope mr', 2, /TestWc loads Go plugins.*--machine native --allow-weaker-sandbox/s],
    ['autolab mr', 2, /TestWc loads Go plugins.*allow namespaces/s],
    ['gradescope kv --allow-weaker-sandbox', 2, /add --machine native/],
  ])('names the machine of a handout, or refuses: %s', async (line, expectedCode, words) => {
    const testFile = (folder: string, name: string) =>
      `package ${folder}\nimport "testing"\nfunc ${name}(t *testing.T) {}\n`;
    const cwd = folderWith({
      'grading.config.json': JSON.stringify({ version: 1, handout: 'handout', studentFiles: ['kv/*.go', 'mr/*.go'] }),
      'handout/go.mod': 'module school\n',
      'handout/kv/kv.go': 'package kv\n',
      'handout/kv/kv_test.go': testFile('kv', 'TestPut'),
      'handout/mr/worker.go': 'package mr\n',
      'handout/mr/mr_test.go': testFile('mr', 'TestWc'),
      'handout/mrapps/wc.go': 'package main\n',
    });
    const { exitCode, stdout, stderr } = await labs(['export', ...line.split(' ')], { cwd });
    expect([exitCode, stdout + stderr]).toEqual([expectedCode, expect.stringMatching(words)]);
  });

  it('says what to set where the platform’s defaults are too small', () => {
    const fitting = { minutes: 10, limits: { memoryMb: 64 }, solutionMs: 100_000 };
    expect(limitWarnings('gradescope', fitting)).toEqual([]);
    expect(limitWarnings('gradescope', { ...fitting, limits: { memoryMb: 512 }, solutionMs: 200_000 })).toEqual([
      expect.stringContaining('at least 1664 MB'),
      expect.stringContaining('--timeout 14'),
    ]);
    const handout = new Map([['big.txt', Buffer.alloc(11_000_000)]]);
    expect(sizeWarnings('classroom50', classroom50Autograder({ ...PARTS, handout }))).toEqual([
      expect.stringContaining('handout/big.txt'),
    ]);
  });

  it('passes on the limits of grading, and the platform’s time', async () => {
    const cwd = folderWith({ 'grading.config.json': '{ "version": 1, "grade": { "limits": { "cpuS": 200 } } }' });
    await labs(['export', 'classroom50', '2A', '--out', 'out', '--timeout', '30'], { cwd });
    expect(JSON.parse(readFileSync(join(cwd, 'out', 'grading.config.json'), 'utf8')).limits.cpuS).toBe(200);
    expect(readFileSync(join(cwd, 'out', 'labs.env'), 'utf8')).toContain('TIMEOUT_S=1680');
  });

  it('pins a release of the Node that labs requires', async () => {
    const cwd = folderWith({});
    await labs(['export', 'classroom50', '2A', '--out', 'out'], { cwd });
    const { engines } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
    const [, major] = /^NODE_VERSION=(\d+)\.\d+\.\d+$/m.exec(readFileSync(join(cwd, 'out', 'labs.env'), 'utf8'));
    expect(engines.node).toBe(`>=${major}`);
  });

  it.each([
    ['too old', 'echo go1.26.8', NEWEST_GO],
    ['broken', 'exit 1', NEWEST_GO],
    ['too new', 'echo go1.99.0', NEWEST_GO],
    ['tested', 'echo go1.27.1', '1.27.1'],
  ])('pins a Go that works, and says so, if the staff’s is %s', async (_, go, version) => {
    const [cwd, env] = [folderWith({}), { ...withCommands({ go }), GOTOOLCHAIN: 'local' }];
    const { stdout } = await labs(['export', 'classroom50', '2A', '--out', 'out'], { cwd, env });
    expect(stdout.replaceAll('\n', ' ')).toMatch(new RegExp(`Node 26.*Go ${version}`));
    expect(readFileSync(join(cwd, 'out', 'labs.env'), 'utf8')).toContain(`\nGO_VERSION=${version}\n`);
  });

  it('installs no Go for a lab that allows only TypeScript, and has no backup of its stubs', async () => {
    const cwd = folderWith({ ...PUBLIC_FILES, 'lab/stubs/tally copy.ts': '// Solved.' });
    expect((await labs(['export', 'classroom50', 'adding', '--out', 'out'], { cwd })).stdout).toMatch(/needs\sno\sGo/);
    expect(readFileSync(join(cwd, 'out', 'labs.env'), 'utf8')).toContain('\nGO_VERSION=\n');
    expect(readdirSync(join(cwd, 'out', 'scenarios', 'stubs'))).toEqual(['tally.ts']);
  });

  it('refuses unknown parts, a folder that is not empty, and grades that are none', async () => {
    const folder = folderWith({ 'raft.ts': '', 'grades.json': '{}' });
    const refusal = async (...args: string[]) => {
      const { exitCode, stderr } = await labs(['export', ...args], { cwd: folder });
      expect(exitCode).toBe(2);
      return stderr.trimEnd();
    };
    expect(await refusal('gradescope', '2X')).toMatch(/^error: there is no part '2X'/);
    expect(await refusal('classroom50', '2A', '--out', '.')).toMatch(/^error: . exists and is not an empty folder/);
    expect(await refusal('csv', 'nowhere')).toMatch(/^error: cannot read nowhere: ENOENT/);
    expect(await refusal('csv', '.')).toMatch(
      /^error: grades.json does not hold the grades of a class:\n {2}version: /,
    );
    expect(await refusal('canvas', '.')).toContain("required option '--roster <file>' not specified");
  });
});
