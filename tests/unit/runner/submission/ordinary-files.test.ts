import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { requireOrdinaryFiles } from '../../../../src/runner/submission/ordinary-files.ts';
import { folderWith } from '../../../cli/labs.ts';

test('a socket in a submission does not stop its build', async () => {
  const folder = folderWith({ 'raft.ts': '' });
  const server = createServer().listen(join(folder, 'ipc'));
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  expect(() => requireOrdinaryFiles(folder)).not.toThrow();
});
