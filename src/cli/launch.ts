// The first code of every command. It is bundled by itself, and must stay small.

import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import { buildId } from '../base/build-id.ts';
import { cacheHome } from '../base/cache-home.ts';
import { packagePath } from '../base/package-path.ts';
import { digestOf, LastAnswer, openCache } from '../runner/submission/cache.ts';
import { orNothing } from '../runner/submission/or-nothing.ts';
import type * as Main from './main.ts';
import { REPEATED_COMMANDS } from './repeated-commands.ts';

/** So many runs of a command add the functions that they have called to its bytecode. The first may have ended early. */
const LEARNING_RUNS = 3;

/** Loads the command line. The usual commands get it as one script with kept bytecode, which saves a third of their CPU time. */
export function loadMain([, , command = '', ...words]: readonly string[]): Promise<typeof Main> {
  const isWanted = REPEATED_COMMANDS.includes(command) && !words.includes('--no-cache');
  // The cache of a user without a home lasts for only one command.
  const cache = isWanted && orNothing(cacheHome) ? orNothing(openCache) : undefined;
  if (cache === undefined || !orNothing(() => isOwn(cache)))
    return import(pathToFileURL(packagePath('dist', 'program', 'main.js')).href);
  const path = packagePath('dist', 'program', 'main-script.js');
  const script = compile(path, new LastAnswer(cache, 'bytecode', [path, command, process.arch]));
  return script.runInThisContext()(createRequire(path), pathToFileURL(path).href);
}

/** V8 runs bytecode unchecked, so the folder must not be another user's, or open to everybody. Windows has no such owners. */
function isOwn(folder: string): boolean {
  const { uid, mode } = statSync(folder);
  return process.getuid === undefined || (uid === process.getuid() && (mode & 0o002) === 0);
}

/**
 * Node's own compile cache has only the top level of each module, because it is written before any function is called.
 *
 * @param kept its first byte counts the runs that have added to it.
 */
function compile(filename: string, kept: LastAnswer): Script {
  const build = digestOf(buildId());
  const found = kept.find(build);
  const script = new Script(readFileSync(filename, 'utf8'), { filename, cachedData: found?.subarray(1) });
  const runs = script.cachedDataRejected ? 0 : (found?.[0] ?? 0);
  if (runs < LEARNING_RUNS)
    process.once('exit', () => kept.keep(build, Buffer.concat([Buffer.of(runs + 1), script.createCachedData()])));
  return script;
}
