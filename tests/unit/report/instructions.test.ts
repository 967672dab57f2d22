import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { COURSES, findCourse } from '../../../src/labs/courses/registry.ts';
import { fillIn, instructionsOf } from '../../../src/report/manual/instructions.ts';

const YEARS = COURSES.filter(({ id }) => /^\d+$/.test(id));
const TEMPLATES = readdirSync(packagePath('templates', 'instructions'));
const read = (...path: string[]) => readFileSync(packagePath('templates', ...path), 'utf8');
const pageOf = (year: string, lab: string) => instructionsOf(findCourse(year)).get(lab);

describe.each(YEARS)('the instructions of $id', (course) => {
  const pages = instructionsOf(course);
  const labs = [...new Set(course.tests.map(({ entry }) => entry.name))];

  test('list the labs in their order, and each stub points to its page', () => {
    expect(pages.get('README').match(/\w+(?=\.md\))/g)).toEqual(labs);
    for (const lab of labs) expect(read('workspace', `${lab}.ts`)).toContain(`instructions/${lab}.md`);
  });

  test('name only tests of that year, and some of every part that tests the lab', () => {
    for (const lab of labs) {
      const named = pages.get(lab).match(/(?<=`)\d[A-Z]?\/[^`]+/g);
      expect(course.tests.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
      const own = course.tests.filter(({ entry }) => entry.name === lab).map(({ id }) => id);
      const partsOf = (ids: string[]) => new Set(ids.map((id) => id.split('/')[0]));
      expect(partsOf(own.filter((id) => named.includes(id))), lab).toEqual(partsOf(own));
    }
  });

  test('have at most 700 words on a page', () => {
    for (const [name, page] of pages) expect.soft(page.match(/\S*\w\S*/g).length, name).toBeLessThanOrEqual(700);
  });

  test('link to pages, headings and types that exist', () => {
    for (const page of pages.values()) {
      for (const [link, file, anchor] of page.matchAll(/\]\((?!https:)([^)#]*)#?([^)]*)\)/g)) {
        const types = file.match(/^\.\.\/types\/labs\/(\w+)\.d\.ts$/)?.[1];
        if (types !== undefined) expect(existsSync(packagePath('src', 'sdk', `${types}.ts`)), link).toBe(true);
        else {
          const target = file === '' ? page : pages.get(file.replace(/\.md$/, ''));
          expect(target?.toLowerCase(), link).toContain(`# ${anchor.replaceAll('-', ' ')}`);
        }
      }
    }
  });
});

test.each(TEMPLATES)('%s spells out no limit and no number of a part', (name) => {
  const text = read('instructions', name).replaceAll(/\{\{.*?\}\}|\(https:.*?\)|Figure \d+/g, '');
  expect(text.match(/\d\d+|\d ?(m?s|seconds?|bytes|[kK]B|times|RPCs)\b|\d%|\b\d[A-D]\b|\b\d\/|part \d/g)).toBeNull();
});

test('a page has the names and limits of its year', () => {
  expect(pageOf('2022', 'raft')).toContain('`2B/backup`');
  expect(pageOf('2026', 'raft')).toContain('`3B/backup`');
  expect(pageOf('2022', 'raft')).toContain('under 2,000 bytes');
  expect(pageOf('2020', 'raft')).not.toContain('under 2,000 bytes');
  expect(pageOf('2025', 'mapreduce')).toContain('without faults | 45 s');
  expect(pageOf('2026', 'mapreduce')).toContain('without faults | 180 s');
  expect(pageOf('2026', 'kvraft1')).toContain('under 500 ms');
  expect(pageOf('2025', 'kvraft1')).not.toContain('under 500 ms');
  expect(pageOf('2024', 'shardkv')).toContain('117,000 bytes');
  expect(pageOf('2026', 'shardkv1')).toContain('at least 100 in 4 s, and 50%');
});

test.each([
  ['{{raft.GONE_MS}}', 'raft.GONE_MS'],
  ['{{rsm/basic}}', 'rsm/basic in 6.824 (2022)'],
  ['{{if raft/gone}}\ntext\n{{end}}\n', 'no course has raft/gone'],
])('a page with %j is refused', (template, message) => {
  expect(() => fillIn(template, findCourse('2022'))).toThrow(message);
});

test('Gossip Glomers has no pages', () => {
  expect(instructionsOf(findCourse('gossip-glomers')).size).toBe(0);
});
