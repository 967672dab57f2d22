import { lettersOf } from '../tables/columns.ts';

/** The kinds of keys that belong to one person each. */
export const KEY_KINDS = [
  'canvas_id',
  'student_number',
  'login',
  'email',
  'moodle_participant',
  'github_username',
] as const;

/**
 * Everything by which somebody is known: keys of the {@link KEY_KINDS}, the `name`, the `canvas_name` (the name as one
 * word, which Canvas puts into file names), and an `id` of unknown kind, such as the name of a folder.
 */
export type Keys = Readonly<Record<string, string | undefined>>;

/** Somebody in a roster, a run or a gradebook. */
export interface Person {
  id: string;
  student: Readonly<Record<string, string>>;
}

/** A person's keys. An id that was made from a platform's key is no key of its own, so it matches no other kind. */
export function keysOf({ id, student }: Person): Keys {
  const { canvas_name: word, canvas_id: number, name } = student;
  const made = [...KEY_KINDS.map((kind) => student[kind]), word, `${word}_${number}`, name];
  return { ...student, id: made.includes(id) ? undefined : id };
}

/** A person as messages name them. */
export function shownPerson({ id, student: { name } }: Person): string {
  return name === undefined || name === id ? id : `${id} (${name})`;
}

/** True if the staff have excused a student from the assignment, whose score then counts nowhere. */
export function isExcused({ student }: Pick<Person, 'student'>): boolean {
  return student.excused === 'yes';
}

/** A key without what file systems and spreadsheets change: letter case, the form of accents, zeros around a number. */
export function foldedKey(key: string): string {
  return key
    .normalize('NFC')
    .toLowerCase()
    .replace(/^0*(\d+)(?:\.0+)?$/, '$1');
}

export function wordsOf(name: string): string[] {
  return name
    .split(/[\s,._-]+/)
    .map(lettersOf)
    .filter((word) => word !== '');
}

/** A name as one word, beginning with each of its words: "Ann Lee" and "Lee, Ann" both give `annlee` and `leeann`. */
export function spellingsOf({ name = '', canvas_name: word }: Keys): string[] {
  const words = wordsOf(name);
  const turned = words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
  return word === undefined ? turned : [...turned, lettersOf(word)];
}

/** True if both have a name, and the names share no word. */
export function haveOtherNames(a: Keys, b: Keys): boolean {
  const isIn = (one: Keys, { name = '', canvas_name: word = '' }: Keys) =>
    wordsOf(one.name ?? one.canvas_name ?? '').some(
      (each) => wordsOf(name).includes(each) || (each.length > 1 && lettersOf(word).includes(each)),
    );
  const [ofA, ofB] = [spellingsOf(a), spellingsOf(b)];
  return ofA.length > 0 && ofB.length > 0 && !ofA.some((each) => ofB.includes(each)) && !isIn(a, b) && !isIn(b, a);
}

/** The kinds of keys of which the two have different ones. */
export function differingKinds(a: Keys, b: Keys): string[] {
  return KEY_KINDS.filter((kind) => {
    const [one, other] = [a[kind], b[kind]];
    return one !== undefined && other !== undefined && foldedKey(one) !== foldedKey(other);
  });
}

/** Canvas adds this student for a teacher's preview. The name is translated, but the login is always a hash. */
export function isTestStudent({
  student: { canvas_id: id, student_number: number, name = '', login = '' },
}: Person): boolean {
  if (id === undefined || number !== undefined) return false;
  return /^(Student, Test|Test Student)$/i.test(name) || /^[\da-f]{40}$/.test(login);
}
