import { findCourse } from '../src/labs/courses/registry.ts';

/** Name of a part → the course in which `tests/long/round/selfcheck` runs it, and its number there. */
export const SELFCHECK_COURSES = new Map(
  ['gossip-glomers', 'maelstrom', '2024', '2026', '2022']
    .map(findCourse)
    .flatMap((course) => course.parts.map(({ name, id }) => [name, { course, id }])),
);
