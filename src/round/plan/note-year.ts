import { firstNames } from '../../base/first-names.ts';
import { printNotes } from '../../base/print-notes.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { partsCalled } from '../../runner/config/names.ts';

const NUMBER = /^(?:lab[ -]?)?(\d[a-e]?)(?=$|\/)/i;
const TOLD_MAX = 3;
const REMEDY = 'For another year, add --course 2026, or put "course": "2026" into grading.config.json';

/** A command may resolve its names several times. */
const noted = new WeakSet<LoadedConfig>();

/**
 * Says which labs the numbers of parts stand for, if no config, option or handout has given the year.
 *
 * @param names of parts and tests, or replay tokens.
 */
export function noteYear(names: readonly string[], config: LoadedConfig): void {
  if (!noted.has(config)) printNotes('note', yearNotes(names, config));
  noted.add(config);
}

/** The same note as data. */
export function yearNotes(names: readonly string[], { course, isCourseAssumed }: LoadedConfig): string[] {
  if (!isCourseAssumed) return [];
  const numbers = names.flatMap((name) => name.split(',')).flatMap((name) => NUMBER.exec(name.trim())?.[1] ?? []);
  const parts = [...new Set(numbers.flatMap((number) => partsCalled(course, number)))];
  const meanings = firstNames(
    parts.map(({ id, name }) => `${id} is ${name}`),
    TOLD_MAX,
  );
  if (parts.length > 0)
    return [`no year is given, so it is ${course.name}, in which ${meanings.join(', ')}. ${REMEDY}`];
  return process.stderr.isTTY ? [`parts have the numbers of ${course.name}. ${REMEDY}`] : [];
}
