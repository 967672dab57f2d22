// What is being tested, and with which tools.
import { execFileSync, spawnSync } from 'node:child_process';
import { readTable, TABLE } from './table.mjs';

/** @type {(...args: string[]) => string} */
export const git = (...args) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: Infinity }).trim();

/** @type {() => string} */
export const lastCommit = () => git('rev-parse', '--short=8', 'HEAD');

/** @type {() => boolean} */
export const isCommitted = () => git('status', '--porcelain', '--', '.', `:!${TABLE}`) === '';

/** @type {() => string} */
export const installedTools = () => `${process.version} ${spawnSync('go', ['env', 'GOVERSION']).stdout ?? ''}`.trim();

/** The table as it was when the version was last raised. @param {string} commit */
export function tableOfVersion(commit) {
  const raised = git('log', '-1', '--format=%H', '-G"version":', commit, '--', 'package.json');
  return readTable(spawnSync('git', ['show', `${raised}:${TABLE}`], { encoding: 'utf8' }).stdout);
}

/** @type {(commit: string) => import('./is-due.mjs').LongRun['changesSince']} */
export function changesUntil(commit) {
  const known = new Map();
  return (earlier) => {
    if (!known.has(earlier)) {
      const args = ['diff', '--name-only', '--no-renames', '-z', earlier, commit, '--'];
      const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity });
      known.set(earlier, status === 0 ? stdout.split('\0').filter(Boolean) : undefined);
    }
    return known.get(earlier);
  };
}
