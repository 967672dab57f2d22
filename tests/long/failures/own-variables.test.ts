import { describe, expect, test } from 'vitest';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const ONE = ['2A/initial-election', '--course', '2022', '--seeds', '1', '--jobs', '1'];
const env = { VERBOSE: 'loud', LEVEL: 'high', UNNAMED: 'secret' };

describe('a student’s own variable in TypeScript', () => {
  const cwd = folderWith({
    'raft.ts': raftModule(
      `const { LEVEL } = process.env;
  console.log('has', JSON.stringify(process.env));
  if (process.env.VERBOSE) throw new Error(\`sees \${globalThis.process?.env?.VERBOSE} and \${LEVEL}\`);
  return ${IDLE_RAFT};`,
    ),
  });
  const output = async (...args: string[]) => (await labs(args, { cwd, env })).stdout;

  test('reaches the servers if the code names it and their output is shown, whatever the cache has', async () => {
    const unseen = async () => expect(await output('test', ...ONE)).toContain('no leader was elected');
    await unseen();
    const verbose = await output('test', ...ONE, '--verbose');
    expect(verbose).toContain('sees loud and high');
    expect(verbose).toContain('has {"LEVEL":"high","VERBOSE":"loud"}');
    expect(await output('explain', '2A/initial-election@1')).toContain('sees loud and high');
    await unseen();
  });

  test('is named by labs explain only if it changes the run', async () => {
    const notes = async (env) => (await labs(['explain', '2A/initial-election@1'], { cwd, env })).stderr;
    expect(await notes({ VERBOSE: 'loud' })).toMatch(/this run differs .* unset VERBOSE\n/);
    expect(await notes({ LEVEL: 'high' })).not.toContain('this run differs');
  });

  test.each([
    ['ci', '--host', 'vm'],
    ['test', '--host', 'process'],
  ])('never reaches those of labs %s %s %s', async (command, ...host) => {
    const verbose = await output(command, ...ONE, ...host, '--verbose');
    expect(verbose).toContain('has {}');
    expect(verbose).toContain('no leader was elected');
  });
});

test('a student’s own variable reaches a program for Gossip Glomers', async () => {
  const cwd = folderWith({
    'echo.js': "console.error('sees', process.env.VERBOSE);\nprocess.stdin.on('data', () => {});\n",
  });
  const args = ['maelstrom', 'test', '-w', 'echo', '--bin', 'echo.js', '--log-stderr'];
  expect((await labs(args, { cwd, env })).stdout).toContain('sees loud');
});

test.skipIf(!hasGo())('a student’s own variable reaches servers in Go only where their output is shown', async () => {
  const cwd = changedReference({
    'raft/switch.go':
      'package raft\n\nimport "os"\n\nfunc init() {\n\tif v := os.Getenv("VERBOSE"); v != "" {\n\t\tpanic("sees " + v)\n\t}\n}\n',
  });
  expect((await labs(['test', ...ONE, '--verbose'], { cwd, env })).stdout).toContain('sees loud');
  expect((await labs(['test', ...ONE], { cwd, env })).exitCode).toBe(0);
});
