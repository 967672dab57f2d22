import { expect, test } from 'vitest';
import { Burst } from '../../../../src/testkit/key-value/keep-busy.ts';

test('clients get their turn in the order in which they asked, as long as the rush has any', async () => {
  const burst = new Burst();
  const turns: string[] = [];
  for (const client of ['a', 'b', 'c']) void burst.turn().then((mayWork) => turns.push(`${client} ${mayWork}`));
  await Promise.resolve();
  expect(turns).toEqual([]);
  burst.start(2);
  await Promise.resolve();
  expect(turns).toEqual(['a true', 'b true']);
  burst.start(2);
  expect(await burst.turn()).toBe(true);
  expect(turns).toEqual(['a true', 'b true', 'c true']);
});

test('what is left of a rush is void when the next one starts', async () => {
  const burst = new Burst();
  burst.start(5);
  burst.start(1);
  expect(await burst.turn()).toBe(true);
  const next = burst.turn();
  burst.end();
  expect(await next).toBe(false);
  expect(await burst.turn()).toBe(false);
});
