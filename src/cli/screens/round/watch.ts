import { existsSync, statSync } from 'node:fs';
import chalk from 'chalk';
import type { FSWatcher } from 'chokidar';
import { EXIT, LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { watchFolder } from '../../../round/live/watch-folder.ts';
import { concernsOneLab } from '../../../runner/verdict/build-errors.ts';
import { printError } from '../../print-error.ts';
import { type Wish, Wishes } from './wishes.ts';

/** A run that `labs test --watch` may repeat. */
export interface Round {
  exitCode: number;
  /** The files that went into the build. */
  inputs: string[];
  /** Ids of the tests that did not pass. */
  failed: string[];
}

interface RoundRequest {
  /** The ids of the tests to run; none for all. */
  only: readonly string[];
  /** True to add the search, because it has found an error. */
  searches: boolean;
  /** Interrupts the round. Its reason has `wantsReport`, which is false if another round follows at once. */
  signal: AbortSignal;
}

interface Actions {
  run(request: RoundRequest): Promise<Round>;
  /** Searches the code of the last round without a word, and tells whether a run has failed. */
  search(signal: AbortSignal): Promise<boolean>;
  /** Explains the first error of the last report. */
  explain(): Promise<void>;
}

/** Time without changes after which a new run starts, ms. Editors write a file in several steps. */
const QUIET_MS = 80;

/** Errors of the last round would look current. What has scrolled out of the window stays. */
const CLEAR_SCREEN = '\u001B[H\u001B[2J';

/**
 * Repeats a round whenever an input changes, or a source file is saved, created or deleted. A save or a key also interrupts a round.
 *
 * @param folder the folder with all of the code.
 */
export async function watch(folder: string, { run, search, explain }: Actions): Promise<number> {
  let last: Round = { exitCode: 0, inputs: [], failed: [] };
  let isFailedOnly = false;
  /** When the last round ended with an error, after which any JSON file may be the one to mend. */
  let brokenAtMs = Number.POSITIVE_INFINITY;
  const changed = new Set<string>();
  const wishes = new Wishes();
  const watchers: FSWatcher[] = [];
  const watched = new Set<string>();

  function onSave(path: string): void {
    // Reports are JSON, too. One that a round has written must not start the next round.
    if (path.endsWith('.json') && !last.inputs.includes(path) && !isSavedSince(path, brokenAtMs)) return;
    changed.add(path);
    setTimeout(() => changed.size > 0 && wishes.make('again'), QUIET_MS);
  }

  /** The inputs of a build may lie outside the folder. */
  async function watchAlso(inputs: readonly string[]): Promise<void> {
    const added = [folder, ...inputs].filter((path) => !watched.has(path) && existsSync(path));
    if (added.length === 0) return;
    for (const path of added) watched.add(path);
    const watcher = watchFolder(added, onSave);
    watchers.push(watcher);
    await new Promise<void>((resolve) => watcher.once('ready', resolve));
  }

  async function runRound(searches: boolean): Promise<void> {
    const [first] = changed;
    if (process.stdout.isTTY) process.stdout.write(CLEAR_SCREEN);
    if (first !== undefined) console.log(chalk.dim(`\n${shownLine(shownPath(first))} has changed\n`));
    changed.clear();
    brokenAtMs = Number.POSITIVE_INFINITY;
    const signal = wishes.beginRound();
    try {
      last = await run({ only: isFailedOnly ? last.failed : [], searches, signal });
    } catch (error) {
      const isInterrupted = signal.aborted && error === signal.reason;
      // The test that was named may be half written.
      if (!isInterrupted && !concernsOneLab(error) && !(first !== undefined && error instanceof LabsError)) throw error;
      last = { ...last, exitCode: isInterrupted ? EXIT.failed : printError(error) };
      brokenAtMs = Date.now();
    }
  }

  /** The next wish ends the search. An error in it is left to the next round, which has a report. */
  async function searchWhileIdle(): Promise<void> {
    const signal = wishes.beginRound();
    if ((await search(signal).catch(() => false)) && !signal.aborted) wishes.make('show find');
  }

  /** Once the search has found an error, each round includes it until that error is gone. */
  let hasFind = false;
  let idleSearch: Promise<void> | undefined;
  try {
    await watchAlso([]);
    for (let wish: Wish = 'again'; wish !== 'quit'; wish = await wishes.next(wish)) {
      if (wish === 'all' || wish === 'failed') isFailedOnly = wish === 'failed';
      await idleSearch;
      const searches: boolean = hasFind || wish === 'show find';
      await (wish === 'explain' ? explain().catch(printError) : runRound(searches));
      hasFind = searches && last.exitCode !== EXIT.passed;
      await watchAlso(last.inputs);
      if (changed.size > 0) wishes.make('again');
      if (last.exitCode === EXIT.passed && !searches && !wishes.hasWish) idleSearch = searchWhileIdle();
    }
    return last.exitCode;
  } finally {
    wishes.close();
    await idleSearch;
    await Promise.all(watchers.map((watcher) => watcher.close()));
  }
}

/** A file that is gone counts as saved now. */
function isSavedSince(path: string, sinceMs: number): boolean {
  return Math.floor(statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now()) > sinceMs;
}
