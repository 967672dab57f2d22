import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { completions } from '../../src/cli/completion/completions.ts';
import { withRawArguments } from '../../src/cli/go/go-command.ts';
import { readFlags } from '../../src/cli/go/go-test-flags.ts';
import { EXAMPLES, FIRST_STEPS, GO_EXAMPLES } from '../../src/cli/help/examples.ts';
import { makeProgram } from '../../src/cli/main.ts';
import { fromGoTest } from '../../src/cli/test/go-flags.ts';
import { testCommand } from '../../src/cli/test/test-command.ts';
import { makePlan } from '../../src/round/plan/make-plan.ts';
import { runsOf } from '../../src/round/plan/plan.ts';
import { openWorkspace } from '../../src/round/plan/workspace.ts';
import { labs } from './in-process.ts';
import { folderWith, IDLE_RAFT, raftModule } from './labs.ts';

const allRuns = (plan) => [...runsOf(plan), ...plan.notBegun.plannedRuns];

/** The ids of the runs that `labs test` plans for these arguments. */
function planned(words: readonly string[], submission = packagePath('reference', 'labs'), course = '2026'): string[] {
  const command = testCommand()
    .exitOverride()
    .action(() => {});
  command.parse(fromGoTest(['-count=1', ...words]), { from: 'user' });
  return allRuns(makePlan('test', command.args, { ...command.opts(), course, submission })).map(({ test }) => test.id);
}

const partsOf = (ids: readonly string[]) => [...new Set(ids.map((id) => id.split('/')[0]))].join(' ');

describe('labs test understands go test and make', () => {
  test.each([
    ['-run Backup3B -count 2 -v -failfast ./...', '3B/backup 3B/backup'],
    ['-run=RPCBytes', '3B/rpc-bytes'],
    ['raft1 -run ^TestPersist(1|2)', '3C/persist-1 3C/persist-2'],
    ['-run TestReElection3A|3B/backup', '3A/re-election 3B/backup'],
    ['-run initialelection', '3A/initial-election'],
    ['lock1 -run Clients?Reliable', '2/one-client-reliable 2/many-clients-reliable'],
    ['rsm1 -run TestBasic', '4A/basic'],
  ])('%s runs %s', (line, ids) => {
    expect(planned(line.split(' ')).join(' ')).toBe(ids);
  });

  test.each([
    [['mr'], '1'],
    [['kvsrv1'], '2'],
    [['./raft1/'], '3A 3B 3C 3D'],
    [['rsm1'], '4A 4C'],
    [['kvraft1'], '4B 4C'],
    [['shardkv'], '5A 5B 5C'],
    [['lab3a'], '3A'],
    [['RUN=-run 3A', 'raft1'], '3A'],
    [['-run', '2'], '2'],
    [['3A', '--run', '3B'], '3A 3B'],
  ])('%j runs tests of %s', (words, parts) => {
    expect(partsOf(planned(words))).toBe(parts);
  });

  test('Reliable does not match Unreliable', () => {
    expect(planned(['2', '-run', 'Reliable']).join()).not.toContain('unreliable');
  });

  test('a pattern that is broken, or matches nothing, is an error', () => {
    expect(() => planned(['-run', '*Agree'])).toThrow("-run expects a regular expression, but got '*Agree'");
    expect(() => planned(['-run', 'Paxos'])).toThrow("-run 'Paxos' matches no test");
  });
});

test('without a part, labs test leaves out the stubs that are untouched', () => {
  const folder = folderWith({});
  cpSync(packagePath('templates', 'workspace'), folder, { recursive: true });
  expect(partsOf(planned([], folder))).toBe('3A');
  writeFileSync(join(folder, 'mapreduce.ts'), '// begun');
  expect(partsOf(planned([], folder))).toBe('1');
});

test('without code, labs test says where to go', () => {
  expect(() => planned([], folderWith({ 'notes.txt': '' }))).toThrow('there is no code for a lab of 6.5840 (2026) in ');
});

test('all labs of 2024 include its Lab 2, even without code for it', () => {
  expect(partsOf(planned(['all'], folderWith({ 'raft.ts': '' }), '2024'))).toMatch(/^1 2 3A /);
});

test.each(['utf8', 'utf16le'] as const)('a wrong key of a config in %s has its line', (encoding) => {
  const config = join(folderWith({}), 'config.json');
  writeFileSync(config, '\uFEFF{\n  "version": 1, // ours\n  "submision": ".",\n}', encoding);
  expect(() => openWorkspace({ config })).toThrow(`line 3: Unrecognized key: "submision"; did you mean 'submission'?`);
});

test('one mistake is told once, with one next step', async () => {
  const cwd = folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`) });
  const { stdout, stderr } = await labs(['test', '2A', '-race', '-count=1', '-parallel', '1'], { cwd });
  expect(stderr).toMatch(/^note: -race has no effect/m);
  expect(stdout.match(/error: /g)).toHaveLength(1);
  expect(stdout).toMatch(/fails +2A\/initial-election and \d+ more tests; costs \d+ points/);
  expect(stdout).toMatch(/\nnext: labs explain .*\n0 passed, .*\n$/);
});

test('the list, too, tells one mistake once', async () => {
  const cwd = folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`) });
  const { stdout } = await labs(['test', '2A', '--seeds', '1', '--jobs', '1', '--reporter', 'list'], { cwd });
  expect(stdout.match(/\berror: /g)).toHaveLength(1);
  expect(stdout).toMatch(
    /fails +2A\/initial-election and \d+ more tests; costs \d+ points\n +same in +2A\/re-election, /,
  );
  expect(stdout).toMatch(
    /\nnext: labs explain 2A\/initial-election@1v\d+ .*\n\nThe course’s tests: .*\n0 passed, .*\n$/,
  );
});

test('the examples of --help are valid command lines', () => {
  const disarm = (command: Command): Command => {
    for (const inner of command.commands) disarm(inner);
    return command.commands.length > 0 ? command : command.action(() => {});
  };
  for (const [line] of [...Object.values(FIRST_STEPS).flat(), ...EXAMPLES, ...GO_EXAMPLES]) {
    const words = /labs ([^)|]*)/.exec(line)?.[1].match(/'[^']*'|\S+/g) ?? [];
    const args = words[0] === 'test' ? fromGoTest(words) : words[0] === 'go' ? withRawArguments(words) : words;
    if (words[0] === 'go') expect(() => readFlags(words.slice(2), {}), line).not.toThrow();
    expect(() => disarm(makeProgram()).parse(args, { from: 'user' }), line).not.toThrow();
  }
});

test.each([
  ['ini', ['init']],
  ['help debug', ['debugging']],
  ['help regr', ['regrade']],
  ['export can', ['canvas']],
  ['test --see', ['--seeds', '--seed']],
  ['test --host ', ['vm', 'process']],
  ['test --reporter j', ['json', 'junit']],
  ['test raft/l', ['raft/log']],
  ['test --course 2026 3A/ini', ['3A/initial-election']],
  ['grade class --parts 3', ['3A', '3B']],
  ['replay 2A/ini', ['2A/initial-election@']],
  ['check --model snap', ['snapshot-isolation']],
  ['test --submission ', []],
])('Tab after "labs %s" offers %j', async (line, offered) => {
  expect(await completions(makeProgram(), line.split(' '))).toEqual(offered);
});
