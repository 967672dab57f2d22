import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Assignment, type Clause, type Weight, type Weights, weightOf } from '../../src/base/contract.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { COURSE_IDS, findCourse } from '../../src/labs/courses/registry.ts';
import { CONTRACTS } from '../../src/labs/registry.ts';
import { ALL_LABS } from '../../src/testkit/contract/all-labs.ts';
import { electionSafety } from '../../src/testkit/raft/contract.ts';

const CLAUSES = CONTRACTS.flatMap(({ faults, inputs, rules }): Clause[] => [...faults, ...inputs, ...rules]);

/** The text below a heading of our instructions, in one line. */
function sectionAt(address: string): string {
  const [file = '', anchor] = address.split('#');
  const sections = readFileSync(packagePath('templates', 'instructions', file), 'utf8').split(/^## /m);
  const section = sections.find((text) => text.split('\n', 1)[0]?.toLowerCase().replaceAll(' ', '-') === anchor);
  return (section ?? '').replaceAll(/\s+/g, ' ').replaceAll("'", '’');
}

test('our instructions state each clause that they are the source of', () => {
  const missing = CLAUSES.filter(({ instructions }) => {
    return instructions !== undefined && !sectionAt(instructions[0]).includes(instructions[1]);
  });
  expect(missing.map(({ id }) => id)).toEqual([]);
});

test('a lab’s rule costs points in Go only if it has a source that a student in Go has been given', () => {
  const rules = CONTRACTS.filter((contract) => contract !== ALL_LABS).flatMap((contract) => contract.rules);
  const ours = rules.filter(({ page, paper, course }) => !page && !paper && !course);
  expect(ours.filter((rule) => weightOf(rule, 2026) === 'error').map(({ id }) => id)).toEqual([]);
});

test('the ids are distinct, and stay as reports and run folders have them', async () => {
  const ids = CLAUSES.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  await expect(`${ids.sort().join('\n')}\n`).toMatchFileSnapshot(packagePath('tests', 'fixtures', 'clause-ids.txt'));
});

test.each(COURSE_IDS)('each test of %s checks a rule of its lab’s contract', (id) => {
  const strangers = findCourse(id).tests.filter(({ entry, property }) => {
    const contract = CONTRACTS.find(({ name }) => name === (entry.standalone ? 'glomers' : entry.name));
    return !contract?.lineage.some(({ rules }) => rules.includes(property));
  });
  expect(strangers.map(({ name, property }) => `${name}: ${property.id}`)).toEqual([]);
});

test.each<[Weights, Assignment, Weight]>([
  [{}, 'instructions', 'error'],
  [{}, 2026, 'error'],
  [{ pages: 'allowed' }, 'instructions', 'error'],
  [{ pages: 'allowed' }, 2026, 'allowed'],
  [{ pages: 'allowed', 2026: 'warning' }, 2026, 'warning'],
  [{ 2026: 'warning' }, 2022, 'error'],
  [{ 2026: 'warning' }, 'instructions', 'error'],
])('with the weights %j, a rule under %s is: %s', (weights, assignment, weight) => {
  expect(weightOf({ ...electionSafety, weights }, assignment)).toBe(weight);
});
