import { dirname, relative, sep } from 'node:path';
import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import { listNames } from '../../../base/first-names.ts';
import { shownPath } from '../../../base/paths.ts';
import type { WorkloadName } from '../../../labs/glomers/workloads/registry.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { type Program, sharedDepth } from './find-programs.ts';

interface Marks {
  /** The number of the challenges at fly.io. */
  number?: string;
  /** Words in the path of a program for the workload. */
  name: RegExp;
  /** Words in its code. */
  code: RegExp;
  /** Letter of a challenge → words that people use for it. The first match counts. */
  steps?: Readonly<Record<string, RegExp>>;
}

const MARKS: Readonly<Record<WorkloadName, Marks>> = {
  echo: { number: '1', name: /echo/, code: /echo_?ok|["']echo["']/i },
  'unique-ids': { number: '2', name: /unique|uid|\bids?\b/, code: /generate_?ok|["']generate["']/i },
  broadcast: {
    number: '3',
    name: /broadcast/,
    code: /topology_?ok|["']topology["']/i,
    steps: { e: /efficient.* (2|ii|two)$/, d: /efficient/, c: /fault|toleran/, b: /multi/, a: /single/ },
  },
  'g-counter': { number: '4', name: /(?<!pn ?)count/, code: /add_?ok|["']add["']/i },
  kafka: {
    number: '5',
    name: /kafka/,
    code: /commit_?offsets/i,
    steps: { c: /efficient/, b: /multi/, a: /single/ },
  },
  'txn-rw-register': {
    number: '6',
    name: /(txn|transaction)(?!.*(list|append))/,
    code: /txn_?ok|["']txn["']/i,
    steps: { b: /uncommit/, c: /commit/, a: /single/ },
  },
  'g-set': { name: /\bg? ?set\b/, code: /\.element\b|"element"/ },
  'pn-counter': { name: /\bpn/, code: /\bdelta\b/i },
  'txn-list-append': { name: /append|datomic/, code: /["']append["']/ },
  'lin-kv': { name: /lin ?kv|raft|paxos/, code: /cas_?ok/i },
};

/** The steps of one challenge are at most so many letters apart. */
const STEPS_MAX = 5;

export interface Candidate extends Program {
  /** Does its name say that it is for another step of the challenge? */
  isOfOtherStep: boolean;
}

/**
 * The programs that fit a challenge or a workload best. A name with the challenge's letter counts most, then a name
 * without a letter, a later step, an earlier one.
 */
export function candidatesFor({ standalone }: LabEntry, programs: readonly Program[]): Candidate[] {
  const { workload, challenge = '' } = known(standalone, 'workload of a program');
  const marks = MARKS[workload as WorkloadName];
  // The folders above all programs say nothing about any of them.
  const depth = Math.min(...programs.map(({ path }) => sharedDepth(dirname(path), programs[0]?.path ?? '')));
  const fitting = programs.flatMap((program) => {
    const words = wordsOf(program.path.split(sep).slice(depth).join(' '));
    const isNamed = marks.name.test(words);
    const isOfOther = !isNamed && Object.values(MARKS).some(({ name }) => name.test(words));
    const isOwn = marks.code.test(program.ownText);
    const isNumbered = !isOfOther && programs.length > 1 && new RegExp(`\\b0?${marks.number}\\b`).test(words);
    const isSpoken = (!isOfOther || programs.length === 1) && program.texts.some((text) => marks.code.test(text));
    if (!isNamed && !isOwn && !isSpoken) return [];
    const letter = challenge.length === 2 ? letterIn(words, marks) : undefined;
    return [{ ...program, words, letter, doubt: [isNamed || isNumbered, isOwn && !isOfOther, true].indexOf(true) }];
  });
  // Beside kafka-5b, kafka is the first step.
  const letters = fitting.flatMap(({ letter }) => letter ?? []);
  const usual = letters.includes('b') && !letters.includes('a') ? 'a' : undefined;
  const ranked = fitting.map(({ letter = usual, doubt, ...program }) => {
    const ahead = letter === undefined ? 0.5 : letter.charCodeAt(0) - challenge.charCodeAt(1);
    const rank = 2 * STEPS_MAX * doubt + (ahead < 0 ? STEPS_MAX - ahead : ahead);
    return { ...program, rank, isOfOtherStep: letter !== undefined && ahead !== 0 };
  });
  const best = ranked.filter(({ rank }) => ranked.every((other) => rank <= other.rank));
  // Of counter and counter-old, the first is meant. Of broadcast and broadcast-2, either may be.
  const isCopyOf = (words: string, other: string) =>
    words.startsWith(`${other} `) && !/\d/.test(words.slice(other.length));
  return best.filter(({ words }) => !best.some((other) => isCopyOf(words, other.words)));
}

/** `Challenge3c_broadcast.ts` → `challenge 3 c broadcast` */
function wordsOf(name: string): string {
  return (
    name
      .replace(/\.\w+$/, '')
      .toLowerCase()
      .match(/[a-z]+|\d+/g)
      ?.join(' ') ?? ''
  );
}

function letterIn(words: string, { steps = {} }: Marks): string | undefined {
  return /\b[a-e]\b/.exec(words)?.[0] ?? Object.keys(steps).find((letter) => steps[letter]?.test(words));
}

/** @throws LabsError when no program of the folder fits, or several fit equally well. */
export function chooseProgram(entry: LabEntry, programs: readonly Program[], folder: string): Program {
  const candidates = candidatesFor(entry, programs);
  const [first] = candidates;
  if (first !== undefined && candidates.length === 1) return first;
  const { workload, challenge } = known(entry.standalone, 'workload of a program');
  const what = challenge === undefined ? `the workload ${workload}` : `challenge ${challenge} (${workload})`;
  const names = candidates.map(({ path }) => relative(folder, path) || '.');
  const problem =
    first === undefined ? `no program for ${what}` : `several programs for ${what}: ${listNames(names, 8)}`;
  throw new LabsError('no-entry', `${shownPath(folder)} has ${problem}`, {
    hint: `name its main file in Go, JavaScript or TypeScript: --submission FILE, or "entries": { "${entry.name}": "FILE" } in grading.config.json`,
  });
}
