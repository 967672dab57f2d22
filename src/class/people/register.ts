import { groupBy } from '../../base/group-by.ts';
import { lettersOf } from '../tables/columns.ts';
import {
  differingKinds,
  foldedKey,
  haveOtherNames,
  KEY_KINDS,
  type Keys,
  keysOf,
  type Person,
  shownPerson,
  spellingsOf,
  wordsOf,
} from './keys.ts';

/** The answer to the question who somebody is. */
export type Match<P> =
  /** `by`: a key of a known kind, an id of unknown kind, or the name alone. */
  | { kind: 'found'; person: P; by: 'key' | 'id' | 'name' }
  | { kind: 'unclear'; people: P[]; reason: string }
  | { kind: 'unknown' };

/**
 * People and their keys. Rosters, submissions, extensions and gradebooks all find their people here. Keys of different
 * kinds never match: Ann's student number may be Bob's participant number.
 */
export class Register<P extends Person> {
  readonly #index = new Map<string, P[]>();

  constructor(people: Iterable<P>) {
    for (const person of people) {
      const keys = keysOf(person);
      for (const kind of ['id', ...KEY_KINDS]) this.#add(kind, keys[kind], person);
      this.#add('email', addressIn(keys), person);
      for (const spelling of spellingsOf(keys)) this.#add('name', spelling, person);
      this.#add('shown', person.id, person);
      this.#add('group', lettersOf(keys.group ?? ''), person);
    }
  }

  /** The one person whom the keys mean, unless they fit several or contradict each other. */
  find(keys: Keys): Match<P> {
    const sameId = this.#get('id', [keys.id]).filter(({ id }) => id === keys.id);
    const byKey = [...new Set(KEY_KINDS.flatMap((kind) => this.#get(kind, [keys[kind]])))];
    if (byKey.length === 0) byKey.push(...this.#get('email', [addressIn(keys)]));
    // A key that several people share, such as a team's address, says nothing against the id.
    const certain = sameId.some((each) => byKey.includes(each)) ? sameId : [...new Set([...sameId, ...byKey])];
    const [person] = certain;
    if (person === undefined) return this.#findByIdOrName(keys);
    if (certain.length > 1) return unclear(certain);
    if (sameId.length > 0) return { kind: 'found', person, by: 'key' };
    // Many people have two addresses.
    const [other] = differingKinds(keys, person.student).filter((kind) => kind !== 'email');
    if (other !== undefined) return unclear(certain, `it matches ${shownPerson(person)}, who has a different ${other}`);
    const named = haveOtherNames(keys, person.student) ? this.#named(keys) : [];
    return named.length === 0 ? { kind: 'found', person, by: 'key' } : contradiction(person, named);
  }

  /** Finds different people, such as the rows of a table. Nobody is found twice, and a key goes before a name. */
  findEach(all: readonly Keys[]): Match<P>[] {
    const matches = all.map((keys) => this.find(keys));
    const found = matches.filter((match) => match.kind === 'found');
    const claims = groupBy(found, ({ person }) => person);
    return matches.map((match) => {
      if (match.kind !== 'found') return match;
      const every = claims.get(match.person) ?? [];
      const strong = every.filter(({ by }) => by !== 'name').length;
      if (match.by === 'name' && strong > 0) return { kind: 'unknown' };
      return (strong || every.length) === 1
        ? match
        : unclear([match.person], `it is one of several that match ${shownPerson(match.person)}`);
    });
  }

  /** The members of the group with this name. */
  membersOf(group: string): P[] {
    return this.#get('group', [lettersOf(group)]);
  }

  #findByIdOrName(keys: Keys): Match<P> {
    const { id = '', name, canvas_name: word } = keys;
    const candidates = [
      ...['shown', ...KEY_KINDS].flatMap((kind) => this.#get(kind, [id])),
      ...this.#get('id', [...KEY_KINDS.map((kind) => keys[kind]), word, name]),
      ...this.#get('shown', word === undefined ? [] : [word, `${word}_${keys.canvas_id}`]),
    ];
    const byId = [...new Set(candidates)].filter(({ student }) =>
      differingKinds(keys, student).every((kind) => kind === 'email'),
    );
    const hasName = name !== undefined || word !== undefined;
    // The id may be a name itself: `lina` is Lina Smith's login, and also Canvas' word for "Li, Na".
    const named = this.#named(hasName ? keys : { ...keys, id: undefined, name: id });
    const fitting = byId.length > 1 ? byId.filter((each) => named.includes(each)) : byId;
    const [person] = fitting;
    if (byId.length > 1 && fitting.length !== 1) return unclear(byId);
    if (person !== undefined) {
      const isOther =
        named.length > 0 ? !named.includes(person) : haveOtherNames(keys, person.student) && person.id !== word;
      return isOther ? contradiction(person, named) : { kind: 'found', person, by: 'id' };
    }
    const [namesake] = named;
    if (named.length > 1) return unclear(named);
    const isName =
      hasName || wordsOf(id).length > 1 || [namesake?.student.name, namesake?.student.canvas_name].includes(id);
    return namesake !== undefined && isName ? { kind: 'found', person: namesake, by: 'name' } : { kind: 'unknown' };
  }

  /** The people of this name whom no key shows to be somebody else. */
  #named(keys: Keys): P[] {
    return this.#get('name', spellingsOf(keys)).filter(
      (person) =>
        differingKinds(keys, person.student).length === 0 && (keys.id === undefined || keysOf(person).id === undefined),
    );
  }

  #add(kind: string, key: string | undefined, person: P): void {
    if (key === undefined || key === '') return;
    const place = `${kind} ${foldedKey(key)}`;
    const people = this.#index.get(place) ?? [];
    people.push(person);
    this.#index.set(place, people);
  }

  #get(kind: string, keys: readonly (string | undefined)[]): P[] {
    return [...new Set(keys.flatMap((key = '') => this.#index.get(`${kind} ${foldedKey(key)}`) ?? []))];
  }
}

/** Many schools use e-mail addresses as logins. */
function addressIn({ login }: Keys): string | undefined {
  return login?.includes('@') ? login : undefined;
}

function unclear<P extends Person>(
  people: P[],
  reason = `it matches ${people.map(shownPerson).join(' and ')}`,
): Match<P> {
  return { kind: 'unclear', people, reason };
}

function contradiction<P extends Person>(person: P, named: readonly P[]): Match<P> {
  const name = named.length === 0 ? 'another name' : `the name of ${named.map(shownPerson).join(' and ')}`;
  return unclear([person, ...named], `it has the id of ${shownPerson(person)}, but ${name}`);
}
