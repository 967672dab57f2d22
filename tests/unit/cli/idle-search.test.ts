import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { watch } from '../../../src/cli/screens/round/watch.ts';
import { folderWith } from '../../cli/labs.ts';

test('--watch searches while it waits, and includes the search in its rounds until that error is gone', async ({
  onTestFinished,
}) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const folder = folderWith({ 'raft.ts': '' });
  const steps: string[] = [];
  let hasBug = true;
  const ended = watch(folder, {
    async run({ searches }) {
      steps.push(searches ? 'round with search' : 'round');
      return { exitCode: Number(searches && hasBug), inputs: [], failed: [] };
    },
    async search(signal) {
      steps.push('search');
      if (!hasBug) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      return hasBug;
    },
    explain: async () => {},
  });
  const afterSave = async (count: number) => {
    writeFileSync(join(folder, 'raft.ts'), `// ${count}`);
    await expect.poll(() => steps.length).toBe(count);
  };
  await expect.poll(() => steps).toEqual(['round', 'search', 'round with search']);
  hasBug = false;
  await afterSave(4);
  await afterSave(6);
  expect(steps.slice(3)).toEqual(['round with search', 'round', 'search']);
  process.emit('SIGINT');
  expect(await ended).toBe(0);
});
