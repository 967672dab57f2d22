import { expect, test } from 'vitest';
import { IN_GO, IN_TYPESCRIPT } from '../../long/round/selfcheck/planted-bugs/bugs.ts';
import { CHECKS } from '../../long/round/selfcheck/planted-bugs/checks/index.ts';

test('every bug that a check of explanations names is played', () => {
  const played = new Set([...IN_TYPESCRIPT, ...IN_GO].map(([name]) => name));
  const named = CHECKS.flatMap(({ bugs }) => (bugs === 'all' ? [] : bugs));
  expect(named).not.toEqual([]);
  expect(named.filter((name) => !played.has(name))).toEqual([]);
});
