import { expect, test } from 'vitest';
import { LEVELS } from '../../../../src/checker/registry.ts';
import { compare, SHAPES } from '../definitions/compare.ts';

/** Histories of each shape. `LABS_HISTORIES=125000` makes a million in all. */
const HISTORIES = Number(process.env.LABS_HISTORIES ?? 250);

test.each(Object.keys(SHAPES))(
  'on %s, each level agrees with its definition and implies the weaker ones',
  (shape) => {
    const { counts, disagreements } = compare(LEVELS, shape, HISTORIES);
    expect(disagreements.slice(0, 1)).toEqual([]);
    // The histories prove something only if each level accepts some and refuses some.
    const levels = [...new Set([...counts.keys()].map((text) => text.split(' ')[0]))];
    const isOneSided = (id: string | undefined) => !counts.has(`${id} ok`) || !counts.has(`${id} illegal`);
    expect(levels.filter(isOneSided)).toEqual([]);
  },
  500 * HISTORIES,
);
