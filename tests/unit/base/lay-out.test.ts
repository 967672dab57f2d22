import { execFileSync } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { layOut } from '../../../src/base/wrap-text.ts';

const HINT = 'hint:  nothing is known about this run yet, so try labs test 3B --seeds 20 or `go vet ./...` first';

test('a line continues below its last column, and commands within it stay whole', () => {
  expect(layOut(HINT, 60).split('\n')).toEqual([
    'hint:  nothing is known about this run yet, so try',
    '       labs test 3B --seeds 20 or `go vet ./...` first',
  ]);
});

test('in every width, all words are kept and colours take no room', () => {
  for (let columns = 20; columns < 110; columns++) {
    const text = layOut(HINT, columns);
    expect(text.split(/\s+/)).toEqual(HINT.split(/\s+/));
    expect(Math.max(...text.split('\n').map(stringWidth))).toBeLessThanOrEqual(columns);
    expect(stripVTControlCharacters(layOut(HINT.replace('known', '\u001b[31mknown\u001b[39m'), columns))).toBe(text);
  }
});

test.each([
  ['✓ server 1', 10],
  ['任期 3', 6],
  ['cafe\u0301', 4],
  ['🚀 up', 5],
])('%s takes %i columns', (text, columns) => {
  const line = `${'x'.repeat(30)} ${text}`;
  expect(layOut(line, 31 + columns)).toBe(line);
  expect(layOut(line, 30 + columns)).toContain('\n');
});

test('a pipe gets every line as it is', () => {
  expect(layOut(HINT, undefined)).toBe(HINT);
});

test.skipIf(process.platform === 'win32')('a shell reads a long command as before', () => {
  const command = `labs explain 3B/late-heartbeat@1v9 --submission 'my # labs' --print 'raft.go:272 prev, len(rf.log)'`;
  const wordsOf = (typed: string) => execFileSync('sh', ['-c', `printf '%s\\n' ${typed}`], { encoding: 'utf8' });
  for (const columns of [50, 80]) {
    const text = layOut(`next: ${command}   # shows the values that the line reads, in the log of the run`, columns);
    expect(Math.max(...text.split('\n').map(stringWidth))).toBeLessThanOrEqual(columns);
    expect(wordsOf(text.replace('next: ', ''))).toBe(wordsOf(command));
  }
});
