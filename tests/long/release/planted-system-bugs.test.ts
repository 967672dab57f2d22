import { test } from 'vitest';
import { SYSTEM_BUGS } from '../../../reference/planted-bugs/systems/index.ts';
import { expectFound, expectKeptWithout, FIRST_OF_SYSTEM } from '../lectures/compare/planted-bug.ts';

for (const bug of SYSTEM_BUGS) {
  const isFirst = FIRST_OF_SYSTEM.has(bug);
  const control = isFirst ? ', and keeps it without the bug' : '';
  test(`${bug.id} ${bug.name}: the checker finds that ${bug.system} breaks its promise${control}`, async () => {
    const seed = await expectFound(bug);
    if (isFirst) await expectKeptWithout(bug, seed);
  });
}
