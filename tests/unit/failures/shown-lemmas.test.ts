import { expect, test } from 'vitest';
import { DAMAGE_SEARCHES } from '../../../src/testkit/raft/lemmas/safety/state.ts';
import { IN_GO, IN_TYPESCRIPT } from '../../long/round/selfcheck/planted-bugs/bugs.ts';
import { declaredLemmas, SHOWN_BY, SHOWN_BY_OWN_BUG } from '../../long/round/selfcheck/planted-bugs/shown-lemmas.ts';

test('every lemma is listed once, with a bug that shows it', () => {
  const listed = [...Object.keys(SHOWN_BY), ...Object.keys(SHOWN_BY_OWN_BUG)];
  expect(listed.sort()).toEqual([...declaredLemmas().keys()].sort());
  expect(listed).toEqual(expect.arrayContaining(DAMAGE_SEARCHES.map(({ name }) => name)));
});

test('the planted bugs that show the lemmas exist', () => {
  const names = new Set([...IN_TYPESCRIPT, ...IN_GO].map(([name]) => name));
  expect(Object.values(SHOWN_BY).filter((name) => !names.has(name))).toEqual([]);
});
