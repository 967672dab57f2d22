import { expect, test } from 'vitest';
import { asGoArgument, CourseSnapshots } from '../../../src/labs/raft/course-snapshots.ts';

const hexOf = (bytes: string) => Buffer.from(bytes, 'latin1').toString('hex');
const contentOf = (...commands: unknown[]) => ({
  lastIncludedIndex: commands.length,
  commands: commands.map((command) => JSON.stringify(command)),
});

// The expected bytes are those of Go's encoding/gob.
test.each([2022, 2024, 2026])('a snapshot of %d is the index, and then nil and all commands', (year) => {
  const bytes = new CourseSnapshots(year).encode(contentOf(4503599627370497, 'é\n', 0, 'x'.repeat(130)));
  expect(hexOf(bytes)).toBe(
    [
      '03040008',
      '0b7f020102ff800001100000',
      'ffb9ff80000500',
      '03696e74040900f920000000000002',
      '06737472696e670c050003c3a90a',
      '03696e7404020000',
      `06737472696e670cff8500ff82${'78'.repeat(130)}`,
    ].join(''),
  );
});

test('a snapshot of 2021 is the last command, or the index where that would be no number or not unique', () => {
  const snapshots = new CourseSnapshots(2021);
  const contents = [contentOf(300), contentOf(300), contentOf(300, 300), contentOf(300, 300, 'text')];
  const made = contents.map((content) => snapshots.encode(content));
  expect(made.map(hexOf)).toEqual(['050400fe0258', '050400fe0258', '03040004', '03040006']);
  expect(made.map((bytes) => snapshots.contentOf(bytes))).toEqual(contents);
});

test('bytes that the service has not made have no content', () => {
  const snapshots = new CourseSnapshots(2022);
  expect(snapshots.contentOf(snapshots.encode(contentOf(1)).slice(0, -1))).toBeUndefined();
});

test('bytes beyond ASCII travel to Go as halves of surrogate pairs', () => {
  expect(JSON.stringify(asGoArgument('a\0\x80\xff'))).toBe('"a\\u0000\\udc80\\udcff"');
});
