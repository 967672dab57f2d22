import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { type Person, shownPerson, wordsOf } from './keys.ts';
import { Register } from './register.ts';

/** The student whom an id, another key or a name on the command line means. @throws LabsError unless there is one. */
export function findStudent<P extends Person>(people: readonly P[], text: string): P {
  const exact = people.find(({ id }) => id === text);
  if (exact !== undefined) return exact;
  const match = new Register(people).find({ id: text.trim() });
  if (match.kind === 'found') return match.person;
  if (match.kind === 'unclear') {
    throw new LabsError('unclear-student', `it is unclear which student '${text}' means: ${match.reason}`, {
      hint: 'name the student by their exact id',
    });
  }
  const alike = people.filter(({ student: { name = '' } }) =>
    wordsOf(name).some((word) => wordsOf(text).includes(word)),
  );
  const ids = people.map(({ id }) => id);
  throw new LabsError('unknown-student', `the graded class has no student '${text}'`, {
    hint: alike.length > 0 ? `did you mean ${alike.map(shownPerson).join(' or ')}?` : suggest(text, ids),
  });
}
