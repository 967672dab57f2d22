import { expect, test } from 'vitest';
import { faultWords } from '../../../src/lectures/scene/fault-words.ts';
import type { Row, Scene } from '../../../src/lectures/scene/scene.ts';
import { sideBySide } from '../../../src/lectures/scene/side-by-side.ts';

test.each([
  [8, 'runs 8 times as fast as it should'],
  [1.1, 'runs 10 % fast'],
  [1, 'runs at the right speed'],
  [0.85, 'runs 15 % slow'],
  [1 / 3, 'runs at 33.3 % of its speed'],
])('a clock with the rate %d %s', (rate, words) => {
  expect(faultWords({ kind: 'clock', node: 0, rate }, () => 'S1')).toBe(`the clock of S1 ${words}`);
});

test('a picture leaves out polls, but keeps a last read that returns an old value again', () => {
  const rows = ['old', 'old', 'new', 'old'].map((text, atMs): Row => ({ kind: 'result', lane: 'C1', text, atMs }));
  const scene: Scene = { lanes: [{ name: 'C1', state: [], isDown: false }], rows };
  const [short] = sideBySide({ decidedBy: ['new', 'new'] }, scene, scene) ?? [];
  expect(short?.rows.map(({ text }) => text)).toEqual(['old', 'new', 'old']);
});

test('the deciding step stays in a crowded picture, and a question without one has no picture', () => {
  const notes = Array.from({ length: 40 }, (_, atMs): Row => ({ kind: 'note', text: `note ${atMs}`, atMs }));
  const scene: Scene = {
    lanes: [{ name: 'C1', state: [], isDown: false }],
    rows: [...notes, { kind: 'call', lane: 'C1', text: 'read x', atMs: 40 }],
  };
  const marked = sideBySide({ decidedBy: ['C1: read', 'write'] }, scene, scene)?.map(({ rows }) =>
    rows.filter(({ decides }) => decides).map(({ text }) => text),
  );
  expect(marked).toEqual([['read x'], []]);
  expect(sideBySide({}, scene, scene)).toBeUndefined();
});
