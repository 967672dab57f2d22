import { readFileSync } from 'node:fs';
import { assert, known } from '../../base/assert.ts';
import { packagePath } from '../../base/package-path.ts';
import { showNumber } from '../../base/show-number.ts';
import { LABRPC } from '../../harness/network/profile.ts';
import { DEFAULT_LIMITS } from '../../harness/simulation/budget.ts';
import type { Course } from '../../labs/courses/course.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { LABS } from '../../labs/registry.ts';
import { OPERATION_MS } from '../../testkit/key-value/pace.ts';
import { LEAST_LIMIT_BYTES, SLACK, SNAPSHOT_BYTES } from '../../testkit/key-value/sizes.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';

/** The constants that the instructions of any lab may quote, by subject and name. */
const SHARED_LIMITS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  test: { TOTAL_MS: DEFAULT_LIMITS.virtualMs, ANSWER_MS },
  network: {
    LATENCY_MS: Math.max(...LABRPC.latencyMs),
    LOST_SHARE: LABRPC.lossProbability,
    UNREACHABLE_MS: LABRPC.unreachableMs.long,
  },
  service: { OPERATION_MS, SLACK, LEAST_LIMIT_BYTES, SNAPSHOT_BYTES },
};

/**
 * The instructions for our labs of a course in TypeScript, as Markdown. Each page has the name of its lab's stub, such as
 * `raft`, and `README` has the rules of all labs. A course without stubs has no pages.
 */
export function instructionsOf(course: Course): Map<string, string> {
  const labs = new Set(course.tests.flatMap(({ entry, scenario }) => (entry.standalone || scenario ? [] : entry.name)));
  const names = labs.size === 0 ? [] : ['README', ...labs];
  const templateOf = (name: string): string =>
    readFileSync(packagePath('templates', 'instructions', `${name}.md`), 'utf8');
  return new Map(names.map((name) => [name, fillIn(templateOf(name), course)]));
}

/**
 * Fits a page to a course.
 *
 * - `{{raft/log}}` and `{{raft/log/backup}}` become the ids of that year: `3B` and `3B/backup`.
 * - `{{raft.IDLE_RPCS}}` becomes one of that lab's `limits`, or of {@link SHARED_LIMITS}, with the unit in which its name ends.
 * - The lines from `{{if NAME}}` to `{{end}}` stay only in a course with that part, test or year. `unless` is the opposite.
 *
 * @throws HarnessBug for a name that means nothing.
 */
export function fillIn(template: string, course: Course): string {
  const limitsOf = (subject: string) =>
    SHARED_LIMITS[subject] ?? LABS.find(({ entries }) => entries[0]?.name === subject)?.limits?.(Number(course.id));
  return template
    .replaceAll(/^\{\{(if|unless) (\S+)\}\}\r?\n(.*?)^\{\{end\}\}\r?\n/gms, (_, keyword, name, lines) => {
      const isIn = (each: Course): boolean => each.id === name || idOf(name, each) !== undefined;
      assert(COURSES.some(isIn), `no course has ${name}`);
      return isIn(course) === (keyword === 'if') ? lines : '';
    })
    .replaceAll(/\{\{(\w+)\.(\w+)\}\}/g, (_, subject, name) =>
      withUnit(name, known(limitsOf(subject)?.[name], `limit ${subject}.${name}`)),
    )
    .replaceAll(/\{\{(.*?)\}\}/g, (_, name) => known(idOf(name, course), `part or test ${name} in ${course.name}`));
}

function idOf(name: string, { parts, tests }: Course): string | undefined {
  return [...parts, ...tests].find((each) => each.name === name)?.id;
}

function withUnit(name: string, value: number): string {
  if (name.endsWith('_MS')) return value < 1_000 ? `${showNumber(value)} ms` : `${showNumber(value / 1_000)} s`;
  if (name.endsWith('_BYTES')) return `${showNumber(value)} bytes`;
  if (name.endsWith('_SHARE')) return `${showNumber(100 * value)}%`;
  return showNumber(value);
}
