import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { childCommand, programCommand } from '../../../src/base/sandbox/sandbox.ts';

test('the sandbox tells Node every folder in which it has found a library', () => {
  const ofConda = `${dirname(process.execPath)}/../lib`;
  const libraries = [`${ofConda}/libnode.so`, `${ofConda}/libuv.so`, '/opt/gcc/lib/libatomic.so.1', '/lib/libc.so'];
  const { args } = childCommand(
    { hasBubblewrap: true, hasLimits: false, main: '/main.cjs', libraries },
    { memoryMb: 64, cpuS: 1 },
  );
  expect(args.join(' ')).toContain(`--setenv LD_LIBRARY_PATH ${ofConda}:/opt/gcc/lib:/lib `);
});

test.each([
  ['Node', '/opt/gcc/lib', 64 + 512, process.execPath],
  ['another program', undefined, 64, '/usr/bin/go'],
])('%s gets the library path %s, and %i MB for a limit of 64', (_, libraryPath, dataMb, path) => {
  const { env, args } = programCommand(
    { hasBubblewrap: true, hasLimits: true, main: '/main.cjs', libraries: ['/opt/gcc/lib/libatomic.so.1'] },
    {
      command: [path],
      environment: {},
      folder: '/',
      mounts: [{ path, as: 'readable' }],
      limits: { dataMb: 64, cpuS: 1, fileBytes: 1, openFiles: 8 },
    },
  );
  expect(env.LD_LIBRARY_PATH).toBe(libraryPath);
  expect(args).toContain(`--data=${dataMb * 2 ** 20}`);
});
