import { execSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { extractSync } from 'tar';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { runBundled } from '../../../src/class/trials/run-bundled.ts';
import { LAB_ENTRIES } from '../../../src/runner/submission/lab-entries.ts';
import { folderWith, labs as fullLabs } from '../../cli/labs.ts';
import { Desk, HAS_SANDBOX } from '../../desk.ts';
import { gradesIn } from '../../example-class.ts';
import { SPEC } from '../../unit/class/grades/small-class.ts';

/** One file with a module and all that it imports, except the SDK. */
function bundled(path: string) {
  const options = {
    bundle: true,
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
    logLevel: 'silent',
  } as const;
  const { outputFiles, metafile } = buildSync({ ...options, entryPoints: [path], tsconfigRaw: '{}' });
  return { text: outputFiles[0].text, exports: Object.values(metafile.outputs)[0].exports };
}

/** Enough of an adapter to win an election. */
const ON_PAXOS = `import { Replica } from './paxos.js';
export function makeRaft({ peers, me, persister }) {
  const state = { term: 1, isLeader: false };
  const replica = new Replica({
    persister,
    options: { me, replicas: [...peers.keys()] },
    rpc: (to, method, args) => peers[to].call('AppendEntries', { method, args, me }),
    observe: () => (state.isLeader = true),
  });
  const AppendEntries = (sent) => replica.onRpc(sent.method, sent.args, sent.me);
  return { getState: () => state, rpc: { AppendEntries }, start() {}, snapshot() {}, kill() {} };
}`;

test.skipIf(!HAS_SANDBOX)(
  'copies of our Raft and of our Paxos are listed for review, and keep their points',
  async () => {
    const [raft, kvraft] = ['raft', 'kvraft'].map((lab) => bundled(packagePath('reference', 'labs', `${lab}.ts`)).text);
    const parts = {
      '2A': { points: 1, tests: { TestInitialElection2A: 1 } },
      '3A': { points: 1, tests: { TestBasic3A: 1 } },
    };
    const desk = new Desk({
      'grading.config.json': JSON.stringify({ version: 1, seeds: 1, parts }),
      'class/copy/raft.ts': `console.log('my own');\n${raft}`,
      'class/copy/kvraft.ts': kvraft,
      'class/paxos/raft.ts': ON_PAXOS,
      'class/paxos/paxos.js': bundled(packagePath('reference', 'systems', 'paxos', 'replica.ts')).text,
    });
    cpSync(packagePath('reference', 'second-raft'), join(desk.folder, 'class', 'own'), { recursive: true });
    expect((await desk.labs('grade class --parts 2A,3A --out run')).exitCode).toBe(0);
    expect(desk.scores()).toEqual({ copy: 2, own: 1, paxos: 1 });
    expect(gradesIn(desk.folder, 'run').summary.suspects).toEqual([
      { id: 'copy', reason: expect.stringMatching(/^runs exactly as .*: 2A\/initial-election, 3A\/basic$/) },
      { id: 'paxos', reason: expect.stringMatching(/ of the Paxos .*: 2A\/initial-election$/) },
    ]);
  },
);

test('a note names each test that our solutions do not pass', async () => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => printed.mockRestore());
  expect(await runBundled({ ...SPEC, limits: { ...SPEC.limits, memoryMb: 1 } })).toBeUndefined();
  expect(printed.mock.calls.flat()).toEqual(
    ['initial-election', 're-election'].map((name) => expect.stringContaining(`not recognized by 2A/${name},`)),
  );
});

test('a later start runs only the tests that the record lacks', async () => {
  const record = await runBundled(SPEC, { type: 'bundled', digests: { '2A/initial-election': 'kept' } });
  expect(record.digests).toEqual({ '2A/initial-election': 'kept', '2A/re-election': expect.any(String) });
  expect(await runBundled(SPEC, record)).toBeUndefined();
});

describe('the archive', () => {
  const home = folderWith({});
  const labs = (line: string, cwd = home) =>
    spawnSync(process.execPath, [join(home, 'package/bin/labs.js'), ...line.split(' ')], { cwd, encoding: 'utf8' });

  /** The modules below a folder that build, and export the functions that a lab asks for. */
  function labModulesIn(folder: string): string[] {
    const wanted = LAB_ENTRIES.flatMap(({ exports }) => exports);
    const candidates = filesBelow(folder).filter(
      (path) =>
        /(?<!\.d)\.[jt]s$/.test(path) && wanted.some((name) => readFileSync(join(folder, path), 'utf8').includes(name)),
    );
    return candidates.filter((path) => {
      try {
        const { exports } = bundled(join(folder, path));
        return LAB_ENTRIES.some((lab) => lab.exports.length > 0 && lab.exports.every((name) => exports.includes(name)));
      } catch {
        return false;
      }
    });
  }

  beforeAll(() => {
    const npm = (line: string) => execSync(`npm ${line}`, { cwd: packagePath(), encoding: 'utf8', stdio: 'pipe' });
    npm('run record');
    const file = join(home, npm(`pack --ignore-scripts --pack-destination ${home}`).trim());
    extractSync({ file, cwd: home });
    symlinkSync(packagePath('node_modules'), join(home, 'node_modules'));
  });

  test('has only stubs of the labs, and so has a workspace that is made from it', () => {
    expect(labModulesIn(packagePath('reference', 'labs'))).toContain('raft.ts');
    expect(labModulesIn(join(home, 'package')).filter((path) => !path.startsWith('templates/workspace/'))).toEqual([]);
    expect(labs('init mine').status).toBe(0);
    const inner = folderWith({});
    extractSync({ file: join(home, 'mine', '.labs', 'labs.tgz'), cwd: inner });
    expect(filesBelow(join(inner, 'package'))).toEqual(filesBelow(join(home, 'package')));
    expect(labs('ci raft/election --seeds 1', join(home, 'mine')).stdout).toContain(' 0 of 13 points');
  });

  test('plays recordings of the questions about Raft, which show what the real runs do', async () => {
    expect(labs('lecture raft --all')).toMatchObject({ status: 0, stderr: '' });
    const parts = labs('lecture 7/figure-8').stdout.split(/^ {2}this is a recording.*\n/m);
    expect(parts).toHaveLength(2);
    expect(parts.join('')).toBe((await fullLabs(['lecture', '7/figure-8'])).stdout);
  });

  test('runs the other questions live', async () => {
    const { stdout } = await fullLabs(['lecture', '10/dirty-read']);
    expect(labs('lecture 10/dirty-read')).toMatchObject({ status: 0, stdout, stderr: '' });
  });

  test('has the systems that run on Paxos, and refuses a comparison without any row', () => {
    const { stdout } = labs('compare spanner craq zookeeper --requests 10 --rate 10 --clients 3');
    expect(stdout.match(/^\w+(?= .* kept)/gm)).toEqual(['spanner', 'craq', 'zookeeper']);
    for (const args of ['spanner --sweep nodes', 'kvraft --sweep load', 'kvraft --papers'])
      expect(labs(`compare ${args}`).status, args).toBe(2);
  });

  test('names labs-reference where it needs the solutions, and uses them once that package is beside it', async () => {
    const comparison = 'compare kvraft --requests 10 --rate 10 --clients 3';
    expect(labs(comparison).stderr).toContain('labs-reference');
    cpSync(packagePath('reference'), join(home, 'labs-reference'), { recursive: true });
    onTestFinished(() => rmSync(join(home, 'labs-reference'), { recursive: true }));
    expect(labs(comparison)).toMatchObject({ status: 0, stdout: expect.stringMatching(/^kvraft .* kept/m) });
    expect(labs('lecture 7/figure-8').stdout).toBe((await fullLabs(['lecture', '7/figure-8'])).stdout);
  });
});
