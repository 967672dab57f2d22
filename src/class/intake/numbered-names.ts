// Submissions that are named after a student's number and name, such as `2026001_张三` or `Ann Lee-2026002-lab1`.

import { type Person, shownPerson } from '../people/keys.ts';
import type { Match, Register } from '../people/register.ts';

/** A shorter number may be that of a lab or a year. */
const DIGITS_MIN = 5;
const WORDS_MAX = 20;
/** Words need no separator between a digit and a letter, or between Latin letters and others. */
const WORD = /\d+|[\p{Script=Latin}\p{M}]+|[^\P{L}\p{Script=Latin}]+/gu;

/** The people whom a piece of a submission's name means. */
interface Piece<P> {
  from: number;
  to: number;
  text: string;
  people: P[];
}

/**
 * Finds the student whom both a number and a name mean, in any order and among other words.
 *
 * @param mayLackName true if a long number also counts by itself. A roster may lack the names, or have them in another script.
 */
export function matchNumberedName<P extends Person>(
  text: string,
  register: Register<P>,
  mayLackName: boolean,
): Match<P> {
  const numbers = piecesOf(text, (id) => (/\d/.test(id) ? peopleOf(register.find({ id })) : []));
  const named = piecesOf(text, (name) => (/\d/.test(name) ? [] : peopleOf(register.find({ name })))).flatMap(ownersOf);
  const agreeing = numbers.flatMap(ownersOf).filter((person) => named.includes(person));
  const certain = numbers.filter((piece) => piece.text.replaceAll(/\D/g, '').length >= DIGITS_MIN).flatMap(ownersOf);
  const [person] = agreeing.length > 0 ? agreeing : mayLackName || named.length > 0 ? certain : [];
  if (person === undefined) return { kind: 'unknown' };
  const people = [...new Set([...certain, ...(agreeing.length > 0 ? agreeing : named)])];
  if (people.length === 1) return { kind: 'found', person, by: 'id' };
  return { kind: 'unclear', people, reason: `it has numbers or names of ${people.map(shownPerson).join(' and ')}` };
}

/** The runs of words that mean somebody, without those that are part of a longer one: `Li Na` is not `Li`. */
function piecesOf<P>(text: string, find: (piece: string) => P[]): Piece<P>[] {
  const words = [...text.matchAll(WORD)].slice(0, WORDS_MAX);
  const pieces = words.flatMap(({ index: from }, first) =>
    words.slice(first).flatMap((last) => {
      const to = last.index + last[0].length;
      const people = find(text.slice(from, to));
      return people.length === 0 ? [] : { from, to, text: text.slice(from, to), people };
    }),
  );
  return pieces.filter((own) => !pieces.some((other) => other !== own && other.from <= own.from && other.to >= own.to));
}

function peopleOf<P>(match: Match<P>): P[] {
  return match.kind === 'found' ? [match.person] : match.kind === 'unclear' ? match.people : [];
}

function ownersOf<P>({ people }: Piece<P>): P[] {
  return people;
}
