import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { mistakeWith } from '../../scenario/search/broken-rules.ts';

const { scenario, patches } = labBug('K08');

test.each(['text', 'payload'])('a retry with a new number is found if a request calls its value %s', async (name) => {
  const mistake = await mistakeWith(scenario, [
    ...patches,
    { file: 'kvraft/clerk.ts', find: 'op, key, value }', replace: `op, key, ${name}: value }` },
    { file: 'kvraft/kv-store.ts', find: 'write.value : write.value', replace: `write.${name} : write.${name}` },
  ]);
  expect(mistake?.text).toMatch(/^clerk \d retries its append with seq \d+ instead of \d+/);
});
