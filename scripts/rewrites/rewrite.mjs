import { RandomStream } from '../../src/base/random.ts';
import { GO } from './go.mjs';
import { Program } from './program.mjs';
import { TYPESCRIPT } from './typescript.mjs';

const LANGUAGES = { typescript: TYPESCRIPT, go: GO };

export const REWRITE_NAMES = [...new Set([GO, TYPESCRIPT].flatMap(({ rewrites }) => Object.keys(rewrites)))];

/**
 * Rewrites the solution in a folder, and keeps its meaning. Each rewrite has its own random numbers, so one can be left out.
 *
 * @param {string} folder
 * @param {{ language: 'typescript' | 'go', entries: import('../../src/testkit/lab-test/lab-entry.ts').LabEntry[], names: string[], seed: number }} options
 * @returns {string[]} the names of those rewrites that have changed the code of the entries' labs.
 */
export function rewrite(folder, { language, entries, names, seed }) {
  const { rewrites, usedBy } = LANGUAGES[language];
  const program = new Program(folder);
  const users = entries.map((entry) => usedBy(program, entry));
  const isUsed = (path) => users.some((uses) => uses(path));
  // The bundler never sees the other files, but Go compiles some of them for the test's own use.
  if (language === 'typescript') program.own = new Map([...program.own].filter(([path]) => isUsed(path)));
  return Object.entries(rewrites).flatMap(([name, apply]) => {
    if (!names.includes(name)) return [];
    const before = program.changed.length;
    apply(program, new RandomStream(seed, name));
    return program.changed.slice(before).some(isUsed) ? name : [];
  });
}
