import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EDITION } from '../../src/base/edition.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { COURSES } from '../../src/labs/courses/registry.ts';
import { CONTRACTS } from '../../src/labs/registry.ts';
import { RULINGS } from '../../src/runner/verdict/registry.ts';
import { DIGESTS } from '../stored-digests.ts';

type Releases = Readonly<Record<number, string>>;

/** Edition → the hash of its marking. A release adds its row, and no row ever changes. */
const RELEASED: Releases = { 12: '008a1ac313d702fa', 13: '25b406f4c8be4847', 14: '17738dabfdf65364' };

/** What decides the runs and the marks, without the wording. */
function todaysMarking() {
  return {
    digests: readdirSync(DIGESTS)
      .sort()
      .map((name) => readFileSync(join(DIGESTS, name), 'utf8').split(/\r?\n/)),
    points: COURSES.map(({ parts }) => parts.map(({ points, challenges, seeds }) => ({ points, challenges, seeds }))),
    tests: COURSES.map(({ tests }) => tests.map(({ id, isExtra }) => ({ id, isExtra }))),
    clauses: CONTRACTS.flatMap(({ faults, inputs, rules }) => [...faults, ...inputs, ...rules]).map(
      ({ id, weights, inShortRuns, narrows }) => ({ id, weights, inShortRuns, narrows: narrows?.id }),
    ),
    rulings: Object.values(RULINGS).map((list) => list.map(({ name }) => name)),
  };
}

function hashOf(marking: object): string {
  return createHash('sha256').update(JSON.stringify(marking)).digest('hex').slice(0, 16);
}

function complaint(released: Releases, marking: object, { isRelease }: { isRelease: boolean }): string | undefined {
  const [stored, hash] = [released[EDITION], hashOf(marking)];
  if (stored === undefined) return isRelease ? `add the row ${EDITION}: '${hash}' to RELEASED` : undefined;
  if (stored === hash) return undefined;
  return `digests, points or rules have changed since edition ${EDITION} was released: raise EDITION in src/base/edition.ts`;
}

test('a released edition keeps its digests, points and rules', () => {
  const isRelease = !/^## Unreleased$/m.test(readFileSync(packagePath('CHANGELOG.md'), 'utf8'));
  expect(complaint(RELEASED, todaysMarking(), { isRelease })).toBeUndefined();
});

test.each(Object.entries(todaysMarking()))('a change of the %s needs a new edition after a release', (name, list) => {
  const marking = todaysMarking();
  const released = { [EDITION]: hashOf(marking) };
  const changed = { ...marking, [name]: list.slice(1) };
  expect(complaint(released, marking, { isRelease: false })).toBeUndefined();
  expect(complaint(released, changed, { isRelease: false })).toContain('raise EDITION');
  expect(complaint({}, changed, { isRelease: false })).toBeUndefined();
});

test('a release needs the row of its edition', () => {
  expect(complaint({}, todaysMarking(), { isRelease: true })).toContain(`add the row ${EDITION}: `);
});
