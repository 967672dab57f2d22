import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { CHALLENGES } from '../glomers/challenges.ts';
import { typedTestCalled } from '../glomers/typed-test.ts';
import { LABS } from '../registry.ts';
import { type Course, defineCourse } from './course.ts';
import { YEARS } from './years.ts';

export const COURSES: readonly Course[] = [
  ...YEARS,
  // The challenges of fly.io and Kyle Kingsbury.
  defineCourse('gossip-glomers', 'Gossip Glomers', Object.fromEntries(CHALLENGES.map(({ id, name }) => [id, name]))),
  // The workloads of Maelstrom's own tutorial. Tests that are typed as its flags belong to the same part.
  { ...defineCourse('maelstrom', 'Maelstrom', { maelstrom: 'maelstrom' }), makeTest: typedTestCalled },
];

/** The course that is meant where none is named: in configs and run folders that are older than the choice. */
export const UNNAMED_COURSE = '2022';

/** The course that has none of our labs, and gets those of a lecturer. Only a config's `labs` chooses it. */
export const OWN_COURSE = 'own';

/** A year without a course of its own → its name, and the course that has its labs. */
const SAME_LABS: ReadonlyMap<string, { name: string; labsOf: string }> = new Map([
  ['2023', { name: '6.5840 (2023)', labsOf: '2022' }],
]);

/** Everything that `--course` and the config accept, with the years in order. */
export const COURSE_IDS: readonly string[] = [...COURSES.map(({ id }) => id), ...SAME_LABS.keys()].sort();

/** @throws LabsError for a course that is not known. */
export function findCourse(id: string): Course {
  if (id === OWN_COURSE) return { id, name: 'a course without labs', labs: LABS, parts: [], tests: [], fuzzTests: [] };
  const same = SAME_LABS.get(id);
  if (same !== undefined) return { ...findCourse(same.labsOf), name: same.name };
  const course = COURSES.find((each) => each.id === id);
  if (course !== undefined) return course;
  const years = COURSE_IDS.filter((each) => /^\d+$/.test(each));
  const nearest = id > (years.at(-1) ?? '') ? years.at(-1) : years[0];
  const hint = /^\d{4}$/.test(id)
    ? `labs knows ${years[0]} to ${years.at(-1)}: try ${nearest}`
    : suggest(id, COURSE_IDS);
  throw new LabsError('unknown-course', `there is no course '${id}'`, { hint });
}
