// What CI runs. A job is one command, and each long test file is a job of its own.
import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, posix } from 'node:path';

/** @typedef {{ name: string, command: string[], isVitest?: boolean }} Job */

/** @type {(line: string) => Job} */
const plain = (line) => ({ name: line, command: line.split(' ') });

const TEST_LINE = 'npm ci && npm test';

export const NPM_CI = plain('npm ci --no-audit --no-fund --ignore-scripts');
export const BUILD = plain('npm run build');
export const GO_LIBRARIES = plain('.ci/compile-go-libraries');

/**
 * The commands that the README gives for a fresh clone, and the checks.
 *
 * @returns {Job[]}
 */
export function quickJobs() {
  const readme = readFileSync(join(import.meta.dirname, '..', 'README.md'), 'utf8');
  const lines = readme.match(/^npm ci && [^#\n]*[^#\s]/gm) ?? [];
  if (!lines.includes(TEST_LINE)) throw new Error(`README.md has no line '${TEST_LINE}'`);
  const asNewcomer = (line) =>
    line === TEST_LINE
      ? { name: line, command: ['.ci/as-newcomer', `${line} -- "$@"`], isVitest: true }
      : { name: line, command: ['.ci/as-newcomer', line] };
  return [...lines.map(asNewcomer), plain('npm run check')];
}

const CACHE = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
/** @type {Job} */
export const WINE = { name: 'tests/platforms/wine', command: ['tests/platforms/wine', join(CACHE, 'labs-ci', 'wine')] };

/** @type {(path: string) => boolean} */
export const isLongFile = (path) =>
  /^(tests\/long\/.*|packages\/porcupine-ts\/tests\/(.*-verdicts|picture))\.test\.ts$/.test(path);

/**
 * Tells whether a job is in the second group, which `--all` leaves out.
 *
 * @type {(job: Job) => boolean}
 */
export const isForRelease = (job) => job === WINE || job.name.startsWith('tests/long/release/');

/** @type {(path: string) => Job} */
export const fileJob = (path) => ({ name: path, command: ['npm', 'run', 'test:long', '--', path], isVitest: true });

/** @type {(files: string[]) => Job[]} */
export const allJobs = (files) => [...quickJobs(), ...files.filter(isLongFile).map(fileJob), WINE];

/** @type {(path: string, top: string) => boolean} */
export const isBelow = (path, top) => `${path}/`.startsWith(posix.normalize(`${top}/`));

/** @returns {string[]} the long files of the gate. */
export function gateFiles() {
  return readFileSync(join(import.meta.dirname, 'gate.txt'), 'utf8').match(/^[^#\s]+/gm) ?? [];
}
