import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RUN_LIMITS } from '../../../../src/harness/run-limits.ts';
import { labs } from '../../../cli/in-process.ts';
import { buggyReference, inFile } from '../../../scenario/search/buggy.ts';

const MEMORY_MB = 256;
const BOOT = 'const server = new Server(env, startElection);';

/** The argument of an RPC is one level itself. */
const sendsNested = (depth: number) => `let value: unknown = 0;
  for (let i = 1; i < ${depth}; i++) value = [value];
  void env.peers[(env.me + 1) % 3].call('Deep', { value });`;

/** Makes a buffer of 10 MB in each of some steps. */
const makesInTurn = (count: number, keep: string, make = 'new Uint8Array(10 << 20)') => `const kept = [];
  globalThis.kept = kept;
  for (let i = 0; i < ${count}; i++) setTimeout(() => { const made = ${make}; ${keep} }, 10 + i);`;

const KEEPS = 'kept.push(made);';

test.each([
  ['sends the deepest value', 'passed', sendsNested(RUN_LIMITS.nesting)],
  ['sends a deeper value', 'crashed', sendsNested(RUN_LIMITS.nesting + 1)],
  ['holds buffers within the limit', 'passed', makesInTurn(20, KEEPS)],
  ['holds more', 'oom', makesInTurn(30, KEEPS)],
  ['holds more in Buffers', 'oom', makesInTurn(30, KEEPS, 'Buffer.alloc(10 << 20)')],
  ['holds more in copies', 'oom', makesInTurn(30, KEEPS, '(kept[0] ?? new ArrayBuffer(10 << 20)).slice()')],
  ['makes more, and drops them', 'passed', makesInTurn(60, '')],
  ['makes more in one step', 'oom', 'for (let i = 0; i < 30; i++) new Uint8Array(10 << 20);'],
  [
    'makes many views of one buffer',
    'passed',
    'const all = new Uint8Array(10 << 20); for (let i = 0; i < 99; i++) all.subarray(i);',
  ],
])('a server that %s has %s, at home and in the sandbox', async (_, expected, code) => {
  const edit = inFile('raft.ts');
  const cwd = buggyReference(
    edit(BOOT, `${BOOT}\n  if (env.me === 0) {\n${code}\n}`),
    edit('rpc: {', 'rpc: {\n      Deep: () => ({}),'),
  );
  writeFileSync(join(cwd, 'grading.config.json'), JSON.stringify({ version: 1, limits: { memoryMb: MEMORY_MB } }));
  for (const command of ['test', 'ci']) {
    const line = `${command} 2A/initial-election --seeds 1 --jobs 1 --reporter json`;
    const { stdout, stderr } = await labs(line.split(' '), { cwd });
    expect(JSON.parse(stdout || '{}').parts?.[0].tests[0].status, `${command}: ${stderr}`).toBe(expected);
  }
});
