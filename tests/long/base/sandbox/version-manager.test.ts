import { chmodSync, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, labs } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';

it.each([
  ['ci', false],
  ['test', true],
])('in labs %s, a submission’s own .tool-versions chooses the Go: %s', async (command, isObeyed) => {
  const shims = folderWith({ go: '#!/bin/sh\n[ -f .tool-versions ] && touch obeyed; exit 126\n' });
  chmodSync(join(shims, 'go'), 0o755);
  const cwd = changedReference({ '.tool-versions': 'golang path:.' });
  const env = { PATH: `${shims}${delimiter}${process.env.PATH}` };
  await labs([command, '2A/initial-election', '--seeds', '1'], { cwd, env });
  expect(existsSync(join(cwd, 'obeyed'))).toBe(isObeyed);
});
