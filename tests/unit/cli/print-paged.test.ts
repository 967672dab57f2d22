import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { printPaged } from '../../../src/cli/print-paged.ts';
import { folderWith } from '../../cli/labs.ts';

test('no pager shows escape codes, and Ctrl-C works again when it has ended', () => {
  const page = join(folderWith({}), 'page');
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
  });
  for (const [name, value] of Object.entries({
    PAGER: `(echo "$LESS"; cat) > "${page}"`,
    LESS: '-i',
    CI: '',
    TERM: 'xterm',
  }))
    vi.stubEnv(name, value);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue({ isTTY: true } as never);
  vi.spyOn(process, 'stdout', 'get').mockReturnValue({ isTTY: true, rows: 2 } as never);
  const listeners = process.listeners('SIGINT');
  printPaged('\u001b[1ma\u001b[22m\nb\nc\n');
  expect(readFileSync(page, 'utf8')).toBe('-R -i\na\nb\nc\n');
  expect(process.listeners('SIGINT')).toEqual(listeners);
});
