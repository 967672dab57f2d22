import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { childCommand } from '../../src/sandbox/sandbox.ts';

test('the sandbox tells Node every folder in which it has found a library', () => {
  const ofConda = `${dirname(process.execPath)}/../lib`;
  const libraries = [`${ofConda}/libnode.so`, `${ofConda}/libuv.so`, '/opt/gcc/lib/libatomic.so.1', '/lib/libc.so'];
  const { args } = childCommand(
    { hasBubblewrap: true, hasLimits: false, main: '/main.cjs', libraries },
    { memoryMb: 64, cpuS: 1 },
  );
  expect(args.join(' ')).toContain(`--setenv LD_LIBRARY_PATH ${ofConda}:/opt/gcc/lib:/lib `);
});
