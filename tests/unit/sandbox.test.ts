import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { childCommand } from '../../src/sandbox/sandbox.ts';

const argumentsWith = (libraries: string[]) =>
  childCommand({ hasBubblewrap: true, hasLimits: false, main: '/main.cjs', libraries }, { memoryMb: 64, cpuS: 1 }).args;

test('the sandbox tells Node where its libraries are, only if it would look for them beside its executable', () => {
  const folder = `${dirname(process.execPath)}/../lib`;
  const ofConda = argumentsWith([`${folder}/libnode.so`, `${folder}/libuv.so`, '/lib/libc.so']);
  expect(ofConda.join(' ')).toContain(`--setenv LD_LIBRARY_PATH ${folder} `);
  expect(argumentsWith(['/lib/libc.so'])).not.toContain('LD_LIBRARY_PATH');
});
