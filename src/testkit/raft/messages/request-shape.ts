import { known } from '../../../base/assert.ts';
import type { CallKind, Meanings } from './call.ts';
import { type Fields, numberAt } from './parse-message.ts';

/** The state of a server when it sends a request. */
export interface Sender {
  position: number;
  term: number;
  applied: number;
  /** True if the server may already be in the next term. */
  mayBeAhead: boolean;
}

const ROLES = ['term', 'index', 'logTerm', 'commit'] as const;
type Role = (typeof ROLES)[number];
type Reading = Pick<Meanings, Role>;

/** Further numbers of a message are not looked at. */
const FIELDS_MAX = 8;
/** The misfit of a value that breaks a law of Raft. A value that is only unusual has a fraction of it. */
const BREACH = 4;
/** Two readings fit equally well if their misfits differ by less. One telling name is enough to decide. */
const TIE = 0.5;
/** After so many requests, only a sample of them is learned from, and those on which two readings differ. */
const ALL_UNTIL = 64;
const SAMPLE = 16;

/** Sums up how badly each field has fitted one meaning. A field that is absent breaks the law. */
class Misfits {
  readonly #sums = new Map<string, number>();
  #times = 0;

  add(names: readonly string[], misfit: (name: string) => number): void {
    this.#times++;
    for (const name of names) this.#sums.set(name, (this.#sums.get(name) ?? 0) + misfit(name) - BREACH);
  }

  of(name: string): number {
    return (this.#sums.get(name) ?? Number.POSITIVE_INFINITY) + this.#times * BREACH;
  }

  /** The field that fits best, unless it breaks the law more often than not. */
  best(names: Iterable<string> = this.#sums.keys()): string | undefined {
    let best: string | undefined;
    for (const name of names) if (best === undefined || this.of(name) < this.of(best)) best = name;
    return best !== undefined && this.of(best) * 2 <= this.#times * BREACH + this.#times ? best : undefined;
  }
}

/**
 * Learns from their values what the fields of one kind of request mean: the term is the field that equals its sender's
 * term, and so on.
 *
 * Names matter in two ways only. A field that is called a term is never an index: otherwise a sender that swaps the two
 * would be read as correct, and its receiver would be blamed. And `term` and `commit` in a name decide between fields
 * whose values fit equally well.
 *
 * Any field may be absent. While two readings fit, a request has only the numbers on which both agree.
 */
export class RequestShape {
  readonly kind: CallKind;
  /** The field with the entries. */
  readonly list: string | undefined;
  meanings!: Meanings;
  /** The small indices that requests have given without a term. */
  readonly #emptyAt = new Set<number>();
  readonly #numbers: readonly string[];
  readonly #term = new Misfits();
  readonly #id = new Misfits();
  readonly #commit = new Misfits();
  /** By the field of the index: the misfits of the others as the term at that index. */
  readonly #tips = new Map<string, Misfits>();
  readonly #entryTerm = new Misfits();
  readonly #replyTerm = new Misfits();
  /**
   * The reply's fields that might mean "yes", by name. Whenever the sender treats a reply as a yes, `lead` rises if the
   * field is set, and falls if it is not.
   */
  readonly #flags = new Map<string, { lead: number; isBoolean: boolean }>();
  readonly #first: Fields;
  #last: { fields: Fields; term: number } | undefined;
  #requests = 0;
  #replies = 0;
  /** For each of `ROLES`: the fields that have it in other readings. Undefined stands for a reading without it. */
  #rivals: (string | undefined)[][] = [];

  constructor(kind: CallKind, first: Fields, list: string | undefined) {
    this.kind = kind;
    this.list = list;
    this.#first = first;
    this.#numbers = numbersOf(first);
    for (const name of this.#numbers) if (!/term$/i.test(name)) this.#tips.set(name, new Misfits());
    this.decide();
  }

  /** The number with a role in a request. NaN if the request has none, or if another reading finds another one. */
  numberFor(role: Role, fields: Fields): number {
    return this.#isDisputed(role, fields) ? Number.NaN : numberAt(fields, this.meanings[role]);
  }

  #isDisputed(role: Role, fields: Fields): boolean {
    const value = numberAt(fields, this.meanings[role]);
    return this.#rivals[ROLES.indexOf(role)]?.some((name) => numberAt(fields, name) !== value) ?? false;
  }

  /** @param ledTerms the terms that have had a leader. @returns whether the request was learned from. */
  learnRequest(
    fields: Fields,
    { position, term, applied, mayBeAhead }: Sender,
    ledTerms: ReadonlySet<number>,
  ): boolean {
    if (!isSampled(++this.#requests) && !ROLES.some((role) => this.#isDisputed(role, fields))) return false;
    const names = this.#numbers;
    const at = (name: string) => numberAt(fields, name);
    const isLed = (value: number) => value <= term && ledTerms.has(value);
    this.#term.add(names, (name) => {
      const lead = at(name) - term;
      return lead === 0 || (mayBeAhead && lead === 1) ? unlessNamed(name, /term/i) + lead / 4 : BREACH;
    });
    this.#id.add(names, (name) => (at(name) === position ? 0 : BREACH * BREACH));
    const last = this.#last?.term === term ? this.#last.fields : undefined;
    this.#commit.add(names, (name) => {
      const isBehind = at(name) < applied - 1 || at(name) < numberAt(last, name);
      return (isBehind ? BREACH / 2 : Math.min(2, Math.abs(at(name) - applied)) / 4) + unlessNamed(name, /commit/i);
    });
    for (const [indexName, misfits] of this.#tips) {
      const index = at(indexName);
      const isEmpty = index <= Math.max(0, Math.min(1, numberAt(this.#first, indexName)));
      const distance = this.#distance(index, applied, ledTerms.size);
      misfits.add(names, (name) => {
        const fits = at(name) > 0 ? index >= 0 && isLed(at(name)) : isEmpty;
        return (fits ? unlessNamed(name, /term/i) : BREACH - 1) + distance;
      });
    }
    const entry: unknown = entriesOf(fields, this.list).at(-1);
    if (typeof entry === 'object' && entry !== null) {
      this.#entryTerm.add(numbersOf(entry), (name) =>
        isLed(numberAt(entry, name)) ? unlessNamed(name, /term/i) : BREACH,
      );
    }
    if (this.#requests === 1) this.decide();
    const { index, logTerm } = this.meanings;
    if (numberAt(fields, logTerm) <= 0) this.#emptyAt.add(Math.max(-2, Math.min(2, numberAt(fields, index))));
    this.#last = { fields, term };
    return true;
  }

  /** The misfit of a field as the index, judging by the last index that the sender has applied. */
  #distance(index: number, applied: number, noOpsMax: number): number {
    if (this.kind === 'append') return 0;
    const behind = Math.max(0, applied - 1 - index) / (applied + 1);
    if (this.kind === 'vote') return behind;
    // A program that appends no-ops may send the service's index, too, which is the smaller one.
    return index <= 0 || (applied > 0 && index > applied + noOpsMax) ? BREACH : behind + 0.1 / index;
  }

  /** @param terms those of the server that replies, before and after its step. */
  learnReply(reply: Fields, terms: readonly number[]): boolean {
    if (!isSampled(++this.#replies)) return false;
    const misfit = (name: string) => (/term$/i.test(name) ? BREACH / 2 : BREACH);
    this.#replyTerm.add(numbersOf(reply), (name) =>
      terms.includes(numberAt(reply, name)) ? unlessNamed(name, /term/i) : misfit(name),
    );
    for (const name of Object.keys(reply).slice(0, FIELDS_MAX)) {
      const isBoolean = typeof reply[name] === 'boolean';
      if (isBoolean && !this.#flags.has(name)) this.#flags.set(name, { lead: 0, isBoolean });
    }
    return true;
  }

  /** Learns from a reply that has made its receiver lead, or commit. */
  learnYes(reply: Fields): void {
    for (const name of Object.keys(reply).slice(0, FIELDS_MAX)) {
      const value = reply[name];
      if (typeof value !== 'boolean' && typeof value !== 'number') continue;
      const flag = this.#flags.get(name) ?? { lead: 0, isBoolean: typeof value === 'boolean' };
      // A number that is a flag is 1 in every yes.
      flag.lead += value === true || value === 1 ? 1 : flag.isBoolean ? -1 : Number.NEGATIVE_INFINITY;
      if (this.#flags.size < FIELDS_MAX) this.#flags.set(name, flag);
    }
  }

  /** Gives each meaning to the field that has fitted best. @returns whether that has changed anything. */
  decide(): boolean {
    const [best, ...others] = this.#fittingReadings();
    const { term, index, logTerm, commit } = known(best, 'reading of a request');
    const rivalsBefore = JSON.stringify(this.#rivals);
    this.#rivals = ROLES.map((role) =>
      [...new Set(others.map((other) => other[role]))].filter((name) => name !== best?.[role]).sort(),
    );
    const replyTerm = this.#replyTerm.best();
    const isEmptyAtOne = numberAt(this.#first, logTerm) <= 0 && numberAt(this.#first, index) === 1;
    const before = this.meanings as Meanings | undefined;
    const meanings: Meanings = {
      term,
      index,
      logTerm,
      commit,
      entryTerm: this.#entryTerm.best(),
      replyTerm,
      ...this.#yes(replyTerm),
      zero: this.#emptyAt.has(0) ? 0 : this.#emptyAt.has(-1) ? -1 : Number(isEmptyAtOne),
      hasZero: this.#emptyAt.has(0),
      commitZero: numberAt(this.#first, commit) === -1 ? -1 : 0,
    };
    const names = Object.keys(meanings) as (keyof Meanings)[];
    if (names.every((name) => meanings[name] === before?.[name])) return JSON.stringify(this.#rivals) !== rivalsBefore;
    this.meanings = meanings;
    return true;
  }

  /** All readings that fit about equally well, the best one first. */
  #fittingReadings(): Reading[] {
    const best = this.#term.best();
    const isTied = (name: string) => best !== undefined && this.#term.of(name) < this.#term.of(best) + TIE;
    const terms = [best, ...this.#numbers.filter((name) => name !== best && isTied(name))];
    const readings = terms.flatMap((term) => {
      const others = this.#numbers.filter((name) => name !== term);
      const ids = others.filter((name) => this.#id.of(name) === 0);
      const withId = leastBy(
        ids.flatMap((id) => this.#placesInLog(term, id)),
        ({ misfit }) => misfit,
      );
      // The labs never need `leaderId`. So three numbers may be all of an AppendEntries, even if one looks like an id.
      const mayLackId = ids.length === 0 || (this.kind === 'append' && others.length === 3);
      return [...(mayLackId ? leastBy(this.#placesInLog(term, undefined), ({ misfit }) => misfit) : []), ...withId];
    });
    return leastBy(readings, ({ index, logTerm }) => (index && logTerm && this.#tips.get(index)?.of(logTerm)) || 0);
  }

  /** The ways to find an index, its term and the commit index among the other fields, the best one first. */
  #placesInLog(term: string | undefined, id: string | undefined): (Reading & { misfit: number })[] {
    const names = this.#numbers.filter((name) => name !== term && name !== id);
    const commits = this.kind === 'append' ? names.filter((name) => this.#tips.has(name)) : [];
    const places = [];
    for (const index of names) {
      for (const logTerm of names) {
        const ofTip = index === logTerm ? undefined : this.#tips.get(index)?.of(logTerm);
        if (ofTip === undefined) continue;
        const rest = commits.filter((name) => name !== index && name !== logTerm);
        for (const commit of rest.length > 0 ? rest : [undefined]) {
          const misfit = ofTip + (commit === undefined ? 0 : this.#commit.of(commit));
          if (misfit < Number.POSITIVE_INFINITY) places.push({ term, index, logTerm, commit, misfit });
        }
      }
    }
    if (places.length > 0) return places.sort((a, b) => a.misfit - b.misfit);
    return [{ term, index: undefined, logTerm: undefined, commit: this.#commit.best(commits), misfit: 0 }];
  }

  #yes(replyTerm: string | undefined): Pick<Meanings, 'yes' | 'yesValue'> {
    const flags = [...this.#flags].filter(([name]) => name !== replyTerm);
    const booleans = flags.filter(([, { isBoolean }]) => isBoolean).sort(([, a], [, b]) => b.lead - a.lead);
    const [first] = booleans;
    // One sender that mistakes a no for a yes does not turn the meaning around.
    if (first !== undefined) return { yes: first[0], yesValue: first[1].lead > -2 };
    const ones = flags.filter(([, { lead }]) => lead > 0);
    return { yes: ones.length === 1 && this.kind !== 'snapshot' ? ones[0]?.[0] : undefined, yesValue: 1 };
  }
}

export function entriesOf(fields: Fields, list: string | undefined): readonly unknown[] {
  const entries = list === undefined ? undefined : fields[list];
  return Array.isArray(entries) ? entries : [];
}

/** The items whose misfit is the least, or ties with it. Those that are exactly equal keep their order. */
function leastBy<Item>(items: readonly Item[], misfit: (item: Item) => number): Item[] {
  const least = Math.min(...items.map(misfit));
  return items.filter((item) => misfit(item) < least + TIE).sort((a, b) => misfit(a) - misfit(b));
}

function numbersOf(value: object): string[] {
  return Object.keys(value)
    .filter((name) => Number.isSafeInteger((value as Fields)[name]))
    .slice(0, FIELDS_MAX);
}

function unlessNamed(name: string, word: RegExp): number {
  return word.test(name) ? 0 : 0.5;
}

function isSampled(count: number): boolean {
  return count <= ALL_UNTIL || count % SAMPLE === 0;
}
