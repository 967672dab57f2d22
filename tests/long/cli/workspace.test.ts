import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, folderWithLabs, stable } from '../../cli/labs.ts';

function freshFolder(): string {
  return mkdtempSync(join(tmpdir(), 'labs-test-'));
}

describe('labs init', () => {
  it('writes a workspace whose stubs type-check and fail usefully', async () => {
    const workspace = join(freshFolder(), 'my-labs');
    const init = await labs(['init', workspace]);
    expect(init.exitCode).toBe(0);
    expect(readdirSync(workspace).sort()).toMatchInlineSnapshot(`
      [
        ".github",
        ".gitignore",
        ".labs",
        "README.md",
        "example.scenario.ts",
        "grading.config.json",
        "instructions",
        "kvraft.ts",
        "labs.test.ts",
        "mapreduce.ts",
        "package.json",
        "raft.ts",
        "shardctrler.ts",
        "shardkv.ts",
        "tsconfig.json",
        "types",
        "vitest.config.js",
      ]
    `);

    writeFileSync(
      join(workspace, 'pauses.ts'),
      `export async function pause(): Promise<void> {
        await new Promise((resolve) => setTimeout(resolve, 50));
        await new Promise<void>((resolve) => setImmediate(resolve));
        setTimeout((text: string, count: number) => text.repeat(count), 5, 'x', 2);
      }`,
    );
    const { devDependencies } = JSON.parse(readFileSync(join(workspace, 'package.json'), 'utf8'));
    const { name } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
    expect(devDependencies).toEqual({
      [name]: 'file:.labs/labs.tgz',
      labs: 'file:types/labs',
      typescript: expect.any(String),
      vitest: expect.any(String),
    });
    execFileSync(process.execPath, [packagePath('node_modules', 'typescript', 'bin', 'tsc'), '-p', workspace]);

    const { exitCode, stdout } = await labs(['test', '2A', '--test', 'initial'], { cwd: workspace });
    expect(exitCode).toBe(1);
    expect(stable(stdout, workspace)).toMatchInlineSnapshot(`
      "error: no leader was elected

      server 0 starts and never sends an RPC:
        raft.ts:32, in MyRaft (a guess)
        31 │ constructor(env: RaftEnv) {
        32 │   this.env = env;
        34 │ }

        expected  one of server 0, server 1, server 2 becomes leader within 4.8 s
        actual    none of them claims to be leader; server 0 is in term 0, server 1 is in term 0, server 2 is in term 0
        hint      a follower or candidate starts an election whenever its election timeout elapses without hearing from a leader (Figure 2, Followers and Candidates)
        fails     2A/initial-election; costs 2 points

      2A  Raft: leader election   0 of 2 points
        ✗ the course’s tests: 0 of 1 pass, after 4 runs
          2A/initial-election fails 4 of 4 runs

      next: labs explain   # shows what led to this error
      0 passed, 1 failed   0 of 2 points   N s"
    `);
  });

  it('writes the stubs and the numbers of another course', async () => {
    const workspace = join(freshFolder(), 'my-labs');
    const { stdout } = await labs(['init', '--course', '2026', workspace]);
    expect(stdout).toMatch(/ test 3A +# shows where to start/);
    expect(readdirSync(workspace).filter((name) => name.endsWith('.ts'))).toEqual([
      'example.scenario.ts',
      'kvraft1.ts',
      'kvsrv.ts',
      'labs.test.ts',
      'lock.ts',
      'mapreduce.ts',
      'raft.ts',
      'rsm.ts',
      'shardkv1.ts',
    ]);
    execFileSync(process.execPath, [packagePath('node_modules', 'typescript', 'bin', 'tsc'), '-p', workspace]);
    const { exitCode, stdout: report } = await labs(['test', '2', '--test', 'reliable-put', '--seeds', '1'], {
      cwd: workspace,
    });
    expect([exitCode, report]).toEqual([1, expect.stringMatching(/fails +2\/reliable-put;/)]);
  });

  it('writes a workspace in Go, with all that its packages import', async () => {
    const workspace = join(freshFolder(), 'my-labs');
    const { stdout } = await labs(['init', '--go', workspace], { env: { PATH: folderWithLabs() } });
    expect(stable(stdout, workspace)).toMatchInlineSnapshot(`
      "Wrote a workspace to DIR: a package for every lab.

        cd DIR
        labs test 2A  # shows where to start in src/raft/raft.go, which is a stub
        labs list 2A  # shows what each test checks

      Its labs are those of 6.824 (2022). For another year: labs init DIR --go --course 2026"
    `);

    const source = join(workspace, 'src');
    expect(readdirSync(source).sort()).toMatchInlineSnapshot(`
      [
        "go.mod",
        "kvraft",
        "labgob",
        "labrpc",
        "mr",
        "raft",
        "shardctrler",
        "shardkv",
      ]
    `);
    const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.go'));
    const imported = files.flatMap((name) =>
      [...readFileSync(join(source, name), 'utf8').matchAll(/^\s*(?:import )?"6\.824\/(\w+)"$/gm)].map(
        ([, name]) => name,
      ),
    );
    for (const name of new Set(imported)) expect(readdirSync(join(source, name as string))).not.toEqual([]);
  });

  it('keeps the README and the .gitignore of a new repository', async () => {
    const cwd = folderWith({ 'README.md': 'mine', LICENSE: '', '.gitignore': '*.tgz', '.github/CODEOWNERS': '' });
    expect((await labs(['init', '.'], { cwd })).stdout).toContain('ours is LABS.md');
    const read = (name) => readFileSync(join(cwd, name), 'utf8');
    expect(read('README.md')).toBe('mine');
    expect(read('LABS.md')).toContain('# My 6.824 labs');
    expect(read('.gitignore')).toMatch(/^\*\.tgz\n.*node_modules.*!\.labs\/labs\.tgz/s);
  });

  it('writes nothing if one of its files is there', async () => {
    const cwd = folderWith({ '.github/workflows/labs.yml': 'mine' });
    expect((await labs(['init', '.'], { cwd })).stderr).toContain('labs.yml exists already');
    expect(readdirSync(cwd)).toEqual(['.github']);
  });

  it('never overwrites anything', async () => {
    const folder = folderWith({ 'raft.ts': 'mine' });
    const { exitCode, stderr } = await labs(['init', folder]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain('exists and is not an empty folder');
    expect(readdirSync(folder)).toEqual(['raft.ts']);
  });

  it('is found from a folder below the workspace', async () => {
    const folder = folderWith({ 'grading.config.json': '{"version": 1, "submission": "code"}', 'notes/x.txt': '' });
    const { stderr } = await labs(['test', '2A'], { cwd: join(folder, 'notes') });
    expect(stderr).toContain('there is no folder');
    expect(stderr).toContain(join(folder, 'code'));
  });
});
