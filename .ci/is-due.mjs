// Decides whether a job's last pass still counts.
import { posix } from 'node:path';
import { isBelow, isInGate, QUICK } from './jobs.mjs';
import { sweepOf } from './sweeps.mjs';
import { TABLE } from './table.mjs';

/** @typedef {import('./jobs.mjs').Job} Job */

/**
 * @typedef {object} LongRun
 * @property {string} tools the versions of Node and Go.
 * @property {string} release the version whose candidate is tested, or an empty string.
 * @property {string[]} sample the files of sweeps that run although their subjects have not changed.
 * @property {boolean} isNamed true if the command names the jobs.
 * @property {(commit: string) => string[] | undefined} changesSince undefined for a commit that the clone lacks.
 */

/** The area `tests/long/NAME` tests `src/NAME`, and these folders. */
const ALSO_TESTED = {
  ci: ['.ci'],
  class: ['templates'],
  cli: ['src/base', 'src/plan', 'src/round', 'bin', 'templates', 'action.yml', 'tests/pull-requests'],
  compare: ['src/checker', 'reference/systems', 'packages'],
  failures: ['tests/fixtures/explanations', 'tests/own-code'],
  labs: ['reference', 'tests/fixtures/digests', 'tests/fixtures/courses'],
  manual: ['docs', 'README.md', 'README.zh.md', 'tests/manual', 'tests/fixtures/pictures'],
  release: ['bench', 'scripts'],
  sandbox: ['tests/hostile'],
  scenarios: ['src/plan/scenarios', 'src/api', 'tests/fixtures/scenarios'],
  ui: ['src/pages', 'tests/ui'],
};

/** @type {(path: string) => boolean} */
const isPage = (path) => /\.(md|png)$/.test(path) && !path.startsWith('templates/');

/** @type {(job: Job) => boolean} */
const readsPages = ({ name }) => /\/(manual|release)\/|\/package\b/.test(name);

/** @type {(job: Job, path: string) => boolean} */
function isInput(job, path) {
  if (path === TABLE) return false;
  if (QUICK.includes(job)) return true;
  if (path.endsWith('/suite.ts')) return posix.dirname(path) === posix.dirname(job.name);
  return path.endsWith('.test.ts') ? path === job.name : !isPage(path) || readsPages(job);
}

/** @type {(job: Job) => string[]} */
function areaOf({ name }) {
  const [top, folder, area] = name.split('/');
  if (folder !== 'long') return [`${top}/${folder}`];
  return [`tests/long/${area}`, `src/${area}`, ...(ALSO_TESTED[area] ?? [])];
}

/** @type {(path: string) => boolean} */
const hasArea = (path) =>
  isPage(path) || ['src', 'tests/long', ...Object.values(ALSO_TESTED).flat()].some((top) => isBelow(path, top));

/** @type {(job: Job, row: import('./table.mjs').Row | undefined, run: LongRun) => boolean} */
export function isDue(job, row, { tools, release, sample, isNamed, changesSince }) {
  if (row?.result !== 'passed' || row.tools !== tools) return true;
  const changes = changesSince(row.commit)?.filter((path) => isInput(job, path));
  if (changes === undefined) return true;
  const hasChanged = (folders) => changes.some((path) => folders.some((folder) => isBelow(path, folder)));

  const sweep = sweepOf(job.name);
  if (sweep && hasChanged([...sweep.about, posix.dirname(job.name)])) return true;
  if (sweep?.triesOtherGo && release && !row.release) return true;
  if (sweep && !sample.includes(job.name) && !row.lastFailure) return false;

  if (!release || isInGate(job)) return changes.length > 0;
  // For a release, some files also try other versions of Go, so no other pass counts.
  if (row.release !== release) return true;
  return isNamed ? changes.length > 0 : hasChanged(areaOf(job)) || !changes.every(hasArea);
}
