import { known } from '../../base/assert.ts';
import { RandomStream } from '../../base/random.ts';
import { ADJECTIVES, ADVERBS, HEROES, LINKS, NOUNS, OPENINGS, PLACES, VERBS } from './vocabulary.ts';

export interface TextFile {
  name: string;
  content: string;
}

/** The names of the eight inputs. The application `early_exit` looks for two of them. */
const TITLES = [
  'a-winter-in-the-observatory',
  'letters-from-the-salt-coast',
  'sherlock-and-the-stopped-clocks',
  'the-bridge-builders-daughter',
  'the-cartographers-quarrel',
  'tom-of-the-night-ferry',
  'two-gardens',
  'under-the-copper-mountain',
] as const;

/** Twelve to thirteen thousand characters each, about a hundred thousand together. */
const TEXT_CHARS = 12_500;

let texts: readonly TextFile[] | undefined;

/** Eight texts that look like prose. They are the same in every run, because no test depends on what they say. */
export function inputTexts(): readonly TextFile[] {
  texts ??= TITLES.map((title) => ({ name: `${title}.txt`, content: writeText(title) }));
  return texts;
}

/** The words of a long text take as much room as the course's shortest input. A job's time goes with their number. */
const LONG_PROSE_CHARS = 139_000;

/** A text of about this size, with a table of numbers after each paragraph. No line is longer than in the other texts. */
export function longText(title: string, bytes: number): string {
  const prose = writeText(title, LONG_PROSE_CHARS);
  const paragraphs = prose.split('\n\n');
  const row = '1851 1852 1853 1854 1855 1856 1857 1858\n';
  const rows = Math.floor((bytes - Buffer.byteLength(prose)) / row.length / paragraphs.length);
  return paragraphs.join(`\n${row.repeat(rows)}\n`);
}

/** The words of one text. No text has all words. */
interface Diction {
  random: RandomStream;
  nouns: readonly string[];
  verbs: readonly string[];
}

function writeText(title: string, length = TEXT_CHARS): string {
  const random = new RandomStream('texts', title);
  const diction = { random, nouns: someOf(NOUNS, random), verbs: someOf(VERBS, random) };
  const paragraphs = [title.toUpperCase().replaceAll('-', ' ')];
  for (let chars = 0; chars < length; chars += known(paragraphs.at(-1), 'paragraph').length) {
    const sentences = Array.from({ length: random.int(3, 6) }, () => sentence(diction));
    paragraphs.push(sentences.join(' '));
  }
  return `${paragraphs.join('\n\n')}\n`;
}

function someOf(words: readonly string[], random: RandomStream): string[] {
  return random.shuffle(words).slice(0, Math.ceil((words.length * 2) / 3));
}

function sentence(diction: Diction): string {
  const { random } = diction;
  const clauses = Array.from({ length: random.int(1, 3) }, () => clause(diction));
  const opening = random.chance(0.4) ? `${random.pick(OPENINGS)}, ` : '';
  const text = opening + clauses.reduce((whole, next) => `${whole}, ${random.pick(LINKS)} ${next}`);
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${random.pick(['.', '.', '.', '!', '?'])}`;
}

function clause(diction: Diction): string {
  const { random, verbs } = diction;
  const subject = random.chance(0.3) ? random.pick(HEROES) : thing(diction);
  const how = random.chance(0.3) ? `${random.pick(ADVERBS)} ` : '';
  const where = random.chance(0.5) ? ` ${random.pick(PLACES)} ${thing(diction)}` : '';
  return `${subject} ${how}${random.pick(verbs)} ${thing(diction)}${where}`;
}

function thing({ random, nouns }: Diction): string {
  const article = random.pick(['the', 'the', 'the', 'a', 'one', 'every', 'that', 'no']);
  const adjective = random.chance(0.45) ? `${random.pick(ADJECTIVES)} ` : '';
  const noun = random.pick(nouns);
  return random.chance(0.15)
    ? `${article} ${adjective}${noun}’s ${random.pick(nouns)}`
    : `${article} ${adjective}${noun}`;
}
