import { expect, test } from 'vitest';
import { type CoreUse, shareCores } from '../../../src/base/share-cores.ts';

test('a timed job waits for those before it, even if they fail, and keeps later ones off the cores', async () => {
  const log: string[] = [];
  const job = (name: string, use: CoreUse) =>
    shareCores(use, async () => {
      log.push(`+${name}`);
      await new Promise(setImmediate);
      log.push(`-${name}`);
      if (name === 'b') throw new Error('on purpose');
    });
  const uses = { a: 'computing', b: 'computing', c: 'timed-alone', d: 'timed-alone', e: 'computing' } as const;
  await Promise.allSettled(Object.entries(uses).map(([name, use]) => job(name, use)));
  expect(log.join(' ')).toBe('+a +b -a -b +c -c +d -d +e -e');
});
