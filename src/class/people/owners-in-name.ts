// The students whom a freely chosen name of an upload means, such as `s2_lab2.zip`.

import leven from 'leven';
import { lettersOf } from '../tables/columns.ts';
import { KEY_KINDS, type Person, wordsOf } from './keys.ts';
import type { Register } from './register.ts';

const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const WORDS_MAX = 20;
/** The greatest likeness of two names. */
const SAME_WORD = 3;
/** A shorter number may be that of a lab, a version or a year. */
const NO_ID = /^[^\p{L}]{0,4}$/u;
/** Words that are nobody's name. */
const ABOUT_WORK =
  /^(lab|hw|homework|assignment|project|part|week|v|version|final|late|new|fixed|copy|(re)?submi(t|ssion)|handin|solution|code|src|raft|kv|srv|shard|mapreduce|mr|\d[a-d]?)+$/i;

/** One student, or the members of one group. */
export interface Named<P> {
  people: P[];
  isGroup: boolean;
}

/**
 * The only student or group that stands among the words of a name. An id without a digit may be part of a stranger's name, as `ann`
 * is of `mary-ann`, so the other words must then describe the work or be the student's own.
 */
export function ownersInName<P extends Person>(name: string, register: Register<P>): Named<P> | undefined {
  const words = [...name.matchAll(WORD)].slice(0, WORDS_MAX);
  const pieces = words.flatMap((start, first) =>
    words.slice(first).flatMap((end, length) => {
      const text = name.slice(start.index, end.index + end[0].length);
      const named = NO_ID.test(text) ? [] : namedBy(text, register);
      return named.map((each) => ({ ...each, text, first, last: first + length }));
    }),
  );
  const longest = pieces.filter(
    (own) => !pieces.some(({ text, first, last }) => text !== own.text && first <= own.first && last >= own.last),
  );
  const [piece] = longest;
  const [person] = piece?.people ?? [];
  if (piece === undefined || person === undefined) return undefined;
  if (longest.some(({ people, isGroup }) => people[0] !== person || isGroup !== piece.isGroup)) return undefined;
  // The clones of a student whose account is known are named after that account.
  const account = person.student.github_username;
  if (!piece.isGroup && account !== undefined && piece.first > 0 && lettersOf(account) !== lettersOf(piece.text))
    return undefined;
  const own = wordsOf(person.student.name ?? '');
  const others = words.filter((_, place) => !longest.some(({ first, last }) => first <= place && place <= last));
  const isCertain =
    /\d/.test(piece.text) || others.every(([word]) => ABOUT_WORK.test(word) || own.includes(lettersOf(word)));
  return isCertain ? { people: piece.people, isGroup: piece.isGroup } : undefined;
}

function namedBy<P extends Person>(text: string, register: Register<P>): Named<P>[] {
  const match = register.find({ id: text });
  const students = match.kind === 'found' ? [match.person] : match.kind === 'unclear' ? match.people : [];
  const group = register.membersOf(text);
  return [
    ...students.map((student) => ({ people: [student], isGroup: false })),
    ...(group.length > 0 ? [{ people: group, isGroup: true }] : []),
  ];
}

/** Those whose id, name or group resembles the name of an upload. This only suggests, and never decides. */
export function resembling<P extends Person>(upload: Person, people: readonly P[]): P[] {
  const likenesses = people.map((person) => likenessOf(upload, person));
  const best = Math.max(1, ...likenesses);
  return people.filter((_, place) => likenesses[place] === best);
}

/** The uploads that may be a student's. A vague likeness that several share means nothing: ids in a series are all alike. */
export function likeliestUploads<P extends Person>(student: Person, uploads: readonly P[]): P[] {
  const likenesses = uploads.map((upload) => likenessOf(upload, student));
  const best = Math.max(1, ...likenesses);
  const alike = uploads.filter((_, place) => likenesses[place] === best);
  return best === SAME_WORD || alike.length === 1 ? alike : [];
}

function likenessOf(upload: Person, { id, student }: Person): number {
  const name = `${upload.id} ${upload.student.name ?? ''}`;
  const words = [lettersOf(upload.id), ...(name.match(WORD) ?? []).slice(0, WORDS_MAX).map(lettersOf)];
  const keys = [id, student.group, student.name, ...KEY_KINDS.map((kind) => student[kind]?.split('@')[0])];
  const likenesses = [...keys.map((key = '') => lettersOf(key)), ...wordsOf(student.name ?? '')].map((key) => {
    if (key.length < 2) return 0;
    if (words.includes(key)) return SAME_WORD;
    if (lettersOf(name).includes(key)) return 2;
    return words.some((word) => leven(word, key) <= Math.floor(key.length / 3)) ? 1 : 0;
  });
  return Math.max(...likenesses);
}
