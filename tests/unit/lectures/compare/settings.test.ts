import { expect, test } from 'vitest';
import { findSystem } from '../../../../src/lectures/compare/compare-choice.ts';
import { SYSTEMS } from '../../../../src/lectures/compare/systems/registry.ts';
import { threeRegions } from '../../../../src/lectures/compare/topology.ts';

test('a system’s name may say what is set up differently, and mistakes in it are told', () => {
  const { id, title, settings } = findSystem('bitcoin:confirmations=1,blockIntervalMs=60000');
  expect({ id, title, settings }).toEqual({
    id: 'bitcoin:confirmations=1,blockIntervalMs=60000',
    title: 'Bitcoin, 1 confirmation',
    settings: { confirmations: 1, blockIntervalMs: 60_000, attackerShare: 0.75, retargetBlocks: 2_016 },
  });
  const messages = ['bitcoin:conf=1', 'bitcoin:confirmations=none', 'bitcoin:attackerShare=1', 'cops:x=1'].map(
    (name) => {
      try {
        return findSystem(name).id;
      } catch (error) {
        return (error as Error).message;
      }
    },
  );
  expect(messages).toMatchInlineSnapshot(`
    [
      "bitcoin has no setting 'conf'",
      "confirmations of bitcoin expects a positive number, but got 'none'",
      "an attacker with 1 of the hash power leaves nothing to others",
      "cops has no setting 'x'",
    ]
  `);
});

test.each(SYSTEMS.filter(({ settings }) => settings))(
  '$id accepts the settings that --list prints',
  ({ id, settings }) => {
    const listed = Object.entries(settings).map((setting) => setting.join('='));
    expect(findSystem(`${id}:${listed}`).settings).toEqual(settings);
  },
);

test.each([
  'spanner:groups=0',
  'spanner:groups=auto',
  'spanner:promiseAheadMs=1e9',
  'memcache:gutter=',
  'memcache:gutter=-1',
])('%s is refused', (name) => expect(() => findSystem(name)).toThrow(expect.objectContaining({ code: 'bad-option' })));

test('blockchain means Bitcoin', () => {
  expect(findSystem('Blockchain')).toBe(findSystem('bitcoin'));
});

test.each([
  ['replicas=1', 'up to 20 ms'],
  ['replicas=2', 'up to 178 ms'],
  ['replicas=3', 'up to 262 ms'],
  ['promiseAheadMs=0', 'reads may wait'],
])('the wait of Spanner with %s: %s', (setting, words) => {
  expect(findSystem(`spanner:${setting}`).tradeOff(threeRegions)).toContain(words);
});
