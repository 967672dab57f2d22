import { LabsError } from '../base/errors.ts';
import { suggest } from '../base/suggest.ts';
import type { Lecture } from './question.ts';
import { LECTURES } from './registry.ts';

/**
 * The lectures with the questions that a name means: `13` or `spanner`, `13/commit-wait` or `spanner/commit-wait`, or
 * `commit-wait` alone, which several lectures may have. A whole lecture is the registry's own object.
 *
 * @throws LabsError when there is no such lecture or question.
 */
export function questionsOf(name: string): readonly Lecture[] {
  const [, first = '', id] = /^([^/]*)(?:[/](.*))?$/s.exec(name) ?? [];
  const named = LECTURES.filter(({ number, subject }) => Number(first) === number || first === subject);
  if (id === undefined && named.length > 0) return named;
  const wanted = id === undefined ? withQuestion(LECTURES, name) : withQuestion(named, id);
  if (wanted.length > 0) return wanted;
  if (id === undefined || named.length === 0) throw unknownLecture(first, id === undefined);
  const ids = named.flatMap(({ questions }) => questions.map((question) => question.id));
  throw new LabsError('unknown-name', `lecture ${first} has no question '${id}'`, { hint: suggest(id, ids) });
}

function withQuestion(lectures: readonly Lecture[], id: string): Lecture[] {
  return lectures
    .map((lecture) => ({ ...lecture, questions: lecture.questions.filter((question) => question.id === id) }))
    .filter(({ questions }) => questions.length > 0);
}

function unknownLecture(name: string, mayBeQuestion: boolean): LabsError {
  const missing = /^\d+$/.test(name) ? `lecture ${name}` : `lecture${mayBeQuestion ? ' or question' : ''} '${name}'`;
  const subjects = [...new Set(LECTURES.map(({ subject }) => subject))].join(', ');
  return new LabsError('unknown-name', `there is no ${missing}`, {
    hint: `the lectures are 1 to ${LECTURES.at(-1)?.number}, or by subject ${subjects}; \`labs lecture\` lists them`,
  });
}
