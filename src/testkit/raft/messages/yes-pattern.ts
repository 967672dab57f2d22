import { type Contents, replyContents } from './contents.ts';

/** A reply, and the numbers that it may repeat. */
export interface Reply {
  value: string;
  /** The term of the request. */
  term: number;
  /** The replying server's term before the request, and its position in the group. */
  termBefore: number;
  position: number;
  /** The position of the server that has asked. */
  caller: number;
  /** The index of the request's last entry; NaN for a vote. */
  index: number;
}

/** What a number in a yes may be. `first` is its value in the first yes. */
const LAWS = {
  constant: (value: number, _: Reply, first: number) => value === first,
  term: (value: number, { term, termBefore }: Reply) => value === term || value === Math.min(term, termBefore),
  position: (value: number, { position }: Reply) => value === position,
  // A server may answer with the candidate for which it has voted.
  caller: (value: number, { caller }: Reply) => value === caller,
  matchIndex: (value: number, { index }: Reply) => value >= index,
  nextIndex: (value: number, { index }: Reply) => value > index,
};

type Law = keyof typeof LAWS;

/**
 * What all replies have in common that are known to have meant yes. Another reply counts as a yes only if it has all of
 * that, too. So a law that has held by chance can hide a yes, but cannot invent one.
 */
export class YesPattern {
  /** Rises whenever a reply may be read differently. */
  revision = 0;
  #first: Contents | undefined;
  /** By number: the laws that have held in every yes. */
  readonly #laws = new Map<string, Law[]>();
  /** True once two of these replies had nothing in common that could be told from a no. */
  #isUnreadable = false;

  learn(reply: Reply): void {
    const contents = replyContents(reply.value);
    if (this.#first === undefined) this.revision++;
    this.#first ??= contents;
    if (contents === undefined || !this.#hasForm(contents)) {
      this.#isUnreadable = true;
      return;
    }
    for (const path of contents.numbers.keys()) {
      const before = this.#laws.get(path) ?? (Object.keys(LAWS) as Law[]);
      const laws = before.filter((law) => this.#holds(law, path, contents, reply));
      if (laws.length < before.length) this.revision++;
      this.#laws.set(path, laws);
      this.#isUnreadable ||= laws.length === 0;
    }
  }

  /** False if the reply will never count as a yes; undefined if a later lesson may make it one. */
  isYes(reply: Reply): boolean | undefined {
    if (this.#isUnreadable) return false;
    if (this.#first === undefined) return undefined;
    const contents = replyContents(reply.value);
    if (contents === undefined || !this.#hasForm(contents)) return false;
    const numbers = [...this.#laws];
    // A reply that has only a term looks the same when it means no.
    const isAnswer = (laws: readonly Law[]) => !laws.includes('term') && !laws.includes('position');
    if (contents.others.size === 0 && !numbers.some(([, laws]) => isAnswer(laws))) return undefined;
    return numbers.every(([path, laws]) => laws.every((law) => this.#holds(law, path, contents, reply))) || undefined;
  }

  /** True if a yes has one flag, and this reply has the opposite. */
  isNo({ value }: Reply): boolean {
    if (this.#isUnreadable) return false;
    const [flag, second] = [...(this.#first?.others ?? [])].filter(([, each]) => typeof each === 'boolean');
    return flag !== undefined && second === undefined && replyContents(value)?.others.get(flag[0]) === !flag[1];
  }

  #holds(law: Law, path: string, { numbers }: Contents, reply: Reply): boolean {
    return LAWS[law](numbers.get(path) ?? Number.NaN, reply, this.#first?.numbers.get(path) ?? Number.NaN);
  }

  #hasForm(contents: Contents): boolean {
    return this.#first !== undefined && haveSameForm(this.#first, contents);
  }
}

/** Tells whether two replies differ only in their numbers. What a list says is unknown, so they must have none. */
export function haveSameForm(a: Contents, b: Contents): boolean {
  if (a === b) return a.lists.length === 0;
  return (
    a.lists.length + b.lists.length === 0 &&
    a.numbers.size === b.numbers.size &&
    a.others.size === b.others.size &&
    [...a.numbers.keys()].every((path) => b.numbers.has(path)) &&
    [...a.others].every(([path, value]) => b.others.get(path) === value)
  );
}
