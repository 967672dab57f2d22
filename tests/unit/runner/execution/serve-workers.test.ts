import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serveWorkers } from '../../../../src/runner/execution/background/serve-workers.ts';
import { IdleWorkers } from '../../../../src/runner/execution/idle-workers.ts';
import { folderWith } from '../../../cli/labs.ts';

const socket = () => join(folderWith({}), '0123456789abcdef.sock');

test('the background process ends when it is idle, and removes its socket', async () => {
  const path = socket();
  await serveWorkers(path, new IdleWorkers(1), 0);
  expect(existsSync(path)).toBe(false);
});

test('it ends when another one has taken its place, whose socket stays until it is removed', async () => {
  const path = socket();
  const first = serveWorkers(path, new IdleWorkers(1), Number.POSITIVE_INFINITY);
  await expect.poll(() => existsSync(path)).toBe(true);
  const second = serveWorkers(path, new IdleWorkers(1), Number.POSITIVE_INFINITY);
  await first;
  expect(existsSync(path)).toBe(true);
  rmSync(path);
  await second;
});
