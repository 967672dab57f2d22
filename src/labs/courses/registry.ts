import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { course2020 } from './2020.ts';
import { course2021 } from './2021.ts';
import { course2022 } from './2022.ts';
import { course2024 } from './2024.ts';
import { course2025 } from './2025.ts';
import { course2026 } from './2026.ts';
import type { Course } from './course.ts';
import { gossipGlomers } from './gossip-glomers.ts';
import { maelstrom } from './maelstrom.ts';

export const COURSES: readonly Course[] = [
  course2020,
  course2021,
  course2022,
  course2024,
  course2025,
  course2026,
  gossipGlomers,
  maelstrom,
];

/** The course that is meant where none is named: in configs and run folders that are older than the choice. */
export const UNNAMED_COURSE = '2022';

/** The course that has none of our labs, and gets those of a lecturer. Only a config's `labs` chooses it. */
export const OWN_COURSE = 'own';

/** A year without a course of its own → its name, and the course that has its labs. */
export const SAME_LABS: ReadonlyMap<string, { name: string; labsOf: string }> = new Map([
  ['2023', { name: '6.5840 (2023)', labsOf: '2022' }],
]);

/** Everything that `--course` and the config accept, with the years in order. */
export const COURSE_IDS: readonly string[] = [...COURSES.map(({ id }) => id), ...SAME_LABS.keys()].sort();

/** @throws LabsError for a course that is not known. */
export function findCourse(id: string): Course {
  if (id === OWN_COURSE) return { id, name: 'a course without labs', parts: [], tests: [], fuzzTests: [] };
  const course = COURSES.find((each) => each.id === (SAME_LABS.get(id)?.labsOf ?? id));
  if (course !== undefined) return course;
  const years = COURSE_IDS.filter((each) => /^\d+$/.test(each));
  const nearest = id > (years.at(-1) ?? '') ? years.at(-1) : years[0];
  const hint = /^\d{4}$/.test(id)
    ? `labs knows ${years[0]} to ${years.at(-1)}: try ${nearest}`
    : suggest(id, COURSE_IDS);
  throw new LabsError('unknown-course', `there is no course '${id}'`, { hint });
}
