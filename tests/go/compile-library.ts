import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { hasGo } from './has-go.ts';

const ROOT = join(import.meta.dirname, '..', '..');

/**
 * Compiles Go's library before the workers of the long tests start, which would otherwise each do that at the same time.
 * Sandboxes and the native machine have their own. A failure is left for the tests to report.
 */
export function setup({ vitest }: TestProject): void {
  const files = vitest.state.getPaths().filter((path) => readFileSync(path, 'utf8').includes('has-go.ts'));
  if (process.env.LABS_LONG_TESTS === undefined || files.length < 2 || !hasGo()) return;
  for (const host of ['vm', 'process']) {
    const command = ['test', '1/wc', '2A/initial-election', '--course', '2022', '--seeds', '1', '--jobs', '1'];
    spawnSync(process.execPath, [join(ROOT, 'bin', 'labs.js'), ...command, '--host', host], {
      cwd: join(ROOT, 'reference', 'go'),
      stdio: 'ignore',
    });
    const own = ['test', 'TestPipe', '--course', 'handout', '--seeds', '1', '--host', host];
    spawnSync(process.execPath, [join(ROOT, 'bin', 'labs.js'), ...own], {
      cwd: join(ROOT, 'tests', 'go', 'native'),
      stdio: 'ignore',
    });
  }
}
