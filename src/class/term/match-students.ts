import { differingKinds, haveOtherNames, keysOf, type Person } from '../people/keys.ts';
import { Register } from '../people/register.ts';

/** A student of a term, with the keys of all assignments. */
export interface TermStudent extends Person {
  /** For each class, the student's position in it; undefined if it does not have the student. */
  places: (number | undefined)[];
}

/**
 * Finds the same students in the classes of several assignments. Somebody who fits several students stays a student of
 * their own.
 */
export function matchStudents(classes: readonly (readonly Person[])[]): TermStudent[] {
  const students: TermStudent[] = [];
  for (const [index, entries] of classes.entries()) {
    const people = entries.map((entry) => lasting(entry, index));
    const byId = new Map(students.map((student) => [student.id, student]));
    const matches = new Register(students).findEach(people.map(keysOf));
    for (const [place, person] of people.entries()) {
      const match = matches[place];
      let student = match?.kind === 'found' ? match.person : undefined;
      // The same id with the same name is the same student, even if another key has been corrected.
      const namesake = byId.get(person.id);
      if (match?.kind === 'unclear' && namesake?.student.name === person.student.name) student = namesake;
      if (student === undefined || student.places[index] !== undefined) {
        student = { ...person, places: [] };
        students.push(student);
      }
      student.student = { ...student.student, ...person.student };
      student.places[index] = place;
    }
  }
  return students;
}

/** Moodle's number holds for one assignment, and may be somebody else's in the next. */
function lasting({ id, student: { moodle_participant: number, ...student } }: Person, index: number): Person {
  return { id: id === number ? (student.name ?? `participant ${number} of ${index}`) : id, student };
}

/** Makes a test for two students who may be one: they are never in the same class, and nothing tells them apart. */
export function mayBeSame(students: readonly TermStudent[]): (a: TermStudent, b: TermStudent) => boolean {
  const classesOf = ({ places }: TermStudent) => places.flatMap((place, index) => (place === undefined ? [] : [index]));
  const hasPlainId = (student: TermStudent) => keysOf(student).id !== undefined;
  const withPlainIds = students.filter(hasPlainId);
  // Ids of unknown kind can be compared between two classes that have such an id in common.
  const shareIds = (a: TermStudent, b: TermStudent) =>
    withPlainIds.some(({ places }) => [a, b].every((each) => classesOf(each).some((i) => places[i] !== undefined)));
  return (a, b) =>
    classesOf(a).every((index) => b.places[index] === undefined) &&
    differingKinds(a.student, b.student).length === 0 &&
    !haveOtherNames(a.student, b.student) &&
    !(hasPlainId(a) && hasPlainId(b) && shareIds(a, b));
}
