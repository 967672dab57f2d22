import { showNumber } from '../../../../base/show-number.ts';

/** A moment of the run: `940.6 ms`, `7.241 s`. @param digits decimals of the seconds. */
export function formatMoment(ms: number, digits = 3): string {
  return ms < 1000 ? `${ms.toFixed(1)} ms` : `${(ms / 1000).toFixed(digits)} s`;
}

/** A length of time, with as many digits as matter: `1.2 ms`, `97 ms`, `1.9 s`. */
export function formatSpan(ms: number): string {
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`;
  return `${ms.toFixed(ms >= 10 ? 0 : 1)} ms`;
}

/** Round moments for an axis with so many marks at most. */
export function ticksBetween(from: number, to: number, most: number): number[] {
  const least = (to - from) / Math.max(1, most);
  const power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => size >= least) ?? least;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.max(0, Math.floor(to / step) - first + 1) }, (_, place) => (first + place) * step);
}

const TERM_COLOURS = 5;

/** The class that gives a term its colour. A few colours take turns, and term 0 has none. */
export function termClass(term: number): string {
  return term === 0 ? 'term-0' : `term-${((term - 1) % TERM_COLOURS) + 1}`;
}

/** The letter under which a key event is found everywhere on the page. */
export function letterOf(keyEvent: number): string {
  return String.fromCharCode(65 + keyEvent);
}

/** `server 6` → `s6`, `eu shard 1` → `eu s1`, `server-101-2` → `101-2`: names for narrow lanes. */
export function shortName(name: string): string {
  return name.replaceAll(/\b([a-z])[a-z]* (\d+)/g, '$1$2').replace(/^server-/, '');
}

/** Begins a sentence with a capital letter, unless it begins with a name from the code: `k`, `votedFor`, `get("x")`. */
export function capital(text: string): string {
  return text.replace(/^(?:a(?= [a-z])|[a-z](?=[a-z’'-]+(?:$|[,:;?]| (?!=))))/, (letter) => letter.toUpperCase());
}

/** `1 run`, `1,200 runs` */
export function counted(count: number, noun: string): string {
  return `${showNumber(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** The title of a test; empty if it only repeats the id, as "wc test" would repeat `1/wc`. */
export function titleBeside(id: string, title: string): string {
  const wordsOf = (text: string) => text.toLowerCase().match(/[a-z\d]+/g) ?? [];
  const known = new Set([...wordsOf(id), 'test']);
  return wordsOf(title).every((word) => known.has(word)) ? '' : title;
}

/** The lines of a hint as sentences. */
export function asSentences(text: string): string {
  return text
    .split('\n')
    .map((line) => capital(line).replace(/[^.?!:]$/, '$&.'))
    .join('\n');
}
