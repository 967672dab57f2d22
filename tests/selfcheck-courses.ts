import { course2022 } from '../src/labs/courses/2022.ts';
import { course2024 } from '../src/labs/courses/2024.ts';
import { course2026 } from '../src/labs/courses/2026.ts';
import { gossipGlomers } from '../src/labs/courses/gossip-glomers.ts';
import { maelstrom } from '../src/labs/courses/maelstrom.ts';

/** Name of a part → the course in which `tests/long/selfcheck/correct-solutions` runs it, and its number there. */
export const SELFCHECK_COURSES = new Map(
  [gossipGlomers, maelstrom, course2024, course2026, course2022].flatMap((course) =>
    course.parts.map(({ name, id }) => [name, { course, id }]),
  ),
);
