import { expect, test } from 'vitest';
import { type LogView, namesNode, viewed } from '../../../src/report/log/log-view.ts';
import { logViewOf } from '../../../src/round/plan/log-view-of.ts';
import type { LogEntry } from '../../../src/testkit/lab-test/observed-run/log-entry.ts';

/** Each character is a line, one millisecond after the last. `!` is a fault, and capitals are server 1's. */
function shown(lines: string, view: LogView = {}): string {
  const entries = [...lines].map((text, atMs): LogEntry => {
    const who = `server ${Number(/[A-Z]/.test(text))}`;
    return { kind: text === '!' ? 'fault' : 'print', moment: atMs, atMs, who, text };
  });
  return [...viewed(entries, view)].map(({ text, repeats }) => `${text}${repeats?.times ?? ''}`).join(' ');
}

test.each([
  ['equal lines are counted', 'aaaaab', 'a a4 b'],
  ['servers may take turns in any order', 'aBaBBaaB', 'a B a3 B3'],
  ['the last line stays last', 'abababa', 'a b b2 a3'],
  ['a few repeats keep their order', 'abab', 'a b a b'],
  ['a fault ends a fold', 'aaaa!aaaa', 'a a3 ! a a3'],
])('%s', (_title, lines, expected) => {
  expect(shown(lines)).toBe(expected);
});

test('filters keep the faults, and apply before repeats are counted', () => {
  expect(shown('aBaCaDa!', { servers: ['0'] })).toBe('a a3 !');
  expect(shown('aaaaaaaa', { fromMs: 1, toMs: 4 })).toBe('a a3');
  expect(shown('aaaa', { folds: false })).toBe('a a a a');
});

test('a number names servers, and no client', () => {
  const nodes = ['server 1', 'server 11', 'n1', 'clerk 1'];
  expect(nodes.filter((node) => namesNode('1', node))).toEqual(['server 1', 'n1']);
  expect(nodes.filter((node) => namesNode('clerk1', node))).toEqual(['clerk 1']);
});

test('times are read as reports write them, and wrong filters are refused', () => {
  expect(logViewOf({ from: '1.1s', to: '1,175.2 ms' })).toMatchObject({ fromMs: 1100, toMs: 1175.2 });
  expect(() => logViewOf({ from: 'soon' })).toThrow("--from 'soon' is not a time");
  expect(() => logViewOf({ from: '2s', to: '3' })).toThrow('--from 2s is later than --to 3');
  expect(() => logViewOf({ server: '0,' })).toThrow('has an empty name');
});
