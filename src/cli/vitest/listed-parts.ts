import { testsOf } from '../../labs/courses/course.ts';
import { isInSuite } from '../../labs/courses/suite.ts';
import type { Plan } from '../../plan/plan.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { ListedPart } from './messages.ts';

/** All parts of the course, also those that are not begun. A test of the handout and its port are listed once, as the port. */
export function listedParts({ workspace: { config }, tests }: Plan): ListedPart[] {
  const planned = tests.map(({ test }) => test);
  const own = planned.filter(({ ports }) => !ports?.some((port) => planned.includes(port)));
  return config.course.parts.map(({ id, name }) => {
    const offered = testsOf(config.course, id).filter((test) => isInSuite(test, config.suite));
    const all = [...offered, ...own.filter((test) => partOf(test.id) === id)];
    return { id, name, tests: [...new Set(all.map((test) => test.id))] };
  });
}
