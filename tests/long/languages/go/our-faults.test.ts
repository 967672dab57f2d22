import { cpSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { type Changes, changedReference, resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { MACHINES } from '../../../go/machines.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const ONE_RUN = ['--seeds', '1', '--jobs', '1'];

/** A Raft that does something in `Make` or in `Kill`. */
function raftThat(imports: string, body: string, where = '\tgo rf.ticker()'): string {
  const changes: Changes = {
    'raft/raft.go': [where, `rf.further()\n${where}`],
    'raft/further.go': `package raft\n\nimport (${imports})\n\nfunc (rf *Raft) further() {\n${body}\n}\n`,
  };
  return changedReference(changes);
}

const electionIn = (cwd: string, ...flags: string[]) => resultIn(cwd, ['2A/initial-election', '--jobs', '1', ...flags]);

/** No solution calls our decoder itself. Without a text, it reads beyond the end, as a bug of ours would. */
const BREAKS_OURS = ['"6.824/labrpc"', 'labrpc.Decode("", new(int))'] as const;

describe.skipIf(!hasGo())('an exit code has only its lowest byte', () => {
  test('in a worker and a coordinator in Go', async () => {
    const cwd = changedReference({
      'mr/worker.go': [
        'func Worker(',
        'func Worker(m func(string, string) []KeyValue, r func(string, []string) string) {\nwork0(m, r)\nos.Exit(-1)\n}\nfunc work0(',
      ],
      'mr/coordinator.go': [
        'func (c *Coordinator) Done() bool {',
        'func (c *Coordinator) Done() bool {\nif c.isDone0() { os.Exit(256) }\nreturn false\n}\nfunc (c *Coordinator) isDone0() bool {',
      ],
    });
    expect(await resultIn(cwd, ['1/job-count', '--jobs', '1'])).toMatchObject({ status: 'passed' });
  });

  test('in a child process of a test in WebAssembly', async () => {
    const cwd = folderWith({
      'go.mod': 'module m\n\ngo 1.19\n',
      'child/main.go': 'package main\n\nimport "syscall"\n\nfunc main() { syscall.Exit(-1) }\n',
      'exit_test.go': `package m
import ("os/exec"; "testing")
func TestExit(t *testing.T) { t.Log(exec.Command("./child/child").Run()) }`,
    });
    const { stdout } = await labs(['go', 'test', '-v', '-vet=off', '-machine', 'wasm'], { cwd });
    expect(stdout).toContain('exit status 255');
  });
});

test('a worker in TypeScript may exit with a negative code', async () => {
  const cwd = folderWith({});
  cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
  changeFiles(cwd, {
    'mapreduce/worker.ts': ["case 'exit':\n        return;", "case 'exit':\n        process.exit(-1);"],
  });
  expect(await resultIn(cwd, ['1/job-count', '--jobs', '1'])).toMatchObject({ status: 'passed' });
});

describe.skipIf(!hasGo())('a panic inside our Go code', () => {
  test('leaves a run without a verdict', async () => {
    const { status, failure } = await electionIn(raftThat(...BREAKS_OURS));
    expect(status).toBe('inconclusive');
    expect(failure).toMatchObject({ message: expect.stringMatching(/^labs is at fault.*out of range/), stack: [] });
  });

  test('after Kill is no warning, and costs nothing with --strict', async () => {
    const cwd = raftThat(...BREAKS_OURS, 'rf.dead.Store(true)');
    expect(JSON.stringify(await electionIn(cwd))).not.toContain('after Kill');
    expect((await electionIn(cwd, '--strict')).status).toBe('inconclusive');
  });

  test.skipIf(!MACHINES.includes('native'))('is called ours on the native machine', async () => {
    // The loop makes labs import its package. A note of this kind needs values.
    const cwd = folderWith({
      'go.mod': 'module m\n\ngo 1.19\n',
      'a_test.go': 'package m\nimport "testing"\nfunc TestA(t *testing.T) { for { labsnode.Note("stop") } }\n',
    });
    const { exitCode, stdout } = await labs(['go', 'test', '-vet=off', '-machine', 'native'], { cwd });
    expect(exitCode).toBe(4);
    expect(stdout).toMatch(/^labs: TestA: .*labs is at fault.*index out of range/m);
  });

  test('is the student’s if the student has passed nil', async () => {
    const cwd = raftThat(
      '"6.824/labrpc"',
      'var end *labrpc.ClientEnd\nend.Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{})',
    );
    const { status, failure } = await electionIn(cwd);
    expect(status).toBe('crashed');
    expect(failure?.stack[0]).toContain('further.go:7');
  });
});

describe.skipIf(!hasGo())('a step that runs out of time outside the student’s code', () => {
  test('names the call', async () => {
    const cwd = raftThat('"math/big"', 'three := big.NewInt(3)\nthree.Exp(three, big.NewInt(1<<27), nil)');
    changeFiles(cwd, { 'grading.config.json': '{ "version": 1, "limits": { "stepCpuMs": 1000 } }' });
    const { stdout } = await labs(['test', '2A/initial-election', ...ONE_RUN], { cwd });
    expect(stdout).toMatch(/^raft.further\.go:7:.*inside this call/m);
    expect(stdout).not.toContain('loop');
  });
});
