import { test } from 'vitest';
import { SYSTEM_BUGS } from '../../../reference/planted-bugs/systems/index.ts';
import { expectFound, expectKeptWithout, FIRST_OF_SYSTEM } from './planted-bug.ts';

for (const bug of SYSTEM_BUGS) {
  test(`${bug.id} ${bug.name}: the checker finds that ${bug.system} breaks its promise`, async () => {
    await expectFound(bug);
  });
}

for (const bug of FIRST_OF_SYSTEM) {
  test(`the checker finds that ${bug.system} keeps its promise where ${bug.id} breaks it`, () =>
    expectKeptWithout(bug));
}
