import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';

it('a temporary folder is gone after the process that made it, even if that was killed', async () => {
  const source = readFileSync(packagePath('src', 'base', 'temporary-folder.ts'), 'utf8');
  const script = `${transformSync(source, { loader: 'ts' }).code}
console.log(temporaryFolder('labs-test-')); setInterval(() => {}, 1_000);`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [line] = await once(child.stdout, 'data');
  const folder = String(line).trim();
  expect(existsSync(folder)).toBe(true);
  child.kill('SIGKILL');
  await expect.poll(() => existsSync(folder)).toBe(false);
});
