import { expect, test } from 'vitest';
import { KvHistory } from '../../../../src/checker/kv-history.ts';
import { expectAppends } from '../../../../src/labs/kvraft/expect-appends.ts';
import { verdict } from '../../testkit/raft/raft-events.ts';

function of(value: string, ...appends: string[][]): unknown {
  return verdict(() =>
    expectAppends({ history: new KvHistory(), log: { entriesWith: () => [] } }, { key: 'k', value }, appends),
  );
}

test('texts of several clients may be mixed, each client’s in order', () => {
  expect(of('a1;b1;a2;b2;', ['a1;', 'a2;'], ['b1;', 'b2;'])).toBe('legal');
});

test('a text that is missing was lost', () => {
  expect(of('a1;b2;', ['a1;'], ['b1;', 'b2;'])).toMatchInlineSnapshot(`
    {
      "actual": "6 characters without it",
      "expected": ""b1;" in the value of "k"",
      "message": "an acknowledged append is missing",
      "property": "acknowledged writes last",
    }
  `);
});

test('a text that is there twice was applied twice', () => {
  expect(of('a1;b1;a1;', ['a1;'], ['b1;'])).toMatchInlineSnapshot(`
    {
      "actual": "the string appears at offset 0 and again at 6",
      "expected": ""a1;" once in the value of "k"",
      "message": "an append took effect twice",
      "property": "exactly once",
    }
  `);
});

test('a client’s texts must not change places', () => {
  expect(of('a2;a1;', ['a1;', 'a2;'])).toMatchInlineSnapshot(`
    {
      "actual": "it comes before "a1;"",
      "expected": ""a2;" after everything that the same client appended earlier",
      "message": "a client’s appends are in the wrong order",
      "property": "linearizability",
    }
  `);
});
