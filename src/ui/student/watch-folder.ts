import { statSync } from 'node:fs';
import { type FSWatcher, watch } from 'chokidar';

/** Time without changes after which a save is complete. Editors write a file in several steps. */
const QUIET_MS = 20;
/** Time after which the files are looked at once more. Chokidar drops a change that follows another within 50 ms. */
const SETTLED_MS = 120;
const SOURCE = /(?<!_test)\.(?:[cm]?[tj]sx?|json|go|mod|sum|work)$/;
const FOREIGN = /[/\\](?:node_modules|\.[^/\\]+)$/;

/** Calls back when a source file at or below one of the paths has been saved, created or deleted. */
export function watchFolder(paths: readonly string[], onSave: (file: string, atMs: number) => void): FSWatcher {
  const timers = new Map<string, NodeJS.Timeout>();
  const look = (file: string, atMs: number, told?: string): void => {
    const version = versionOf(file);
    if (version === told) return;
    timers.set(file, setTimeout(look, SETTLED_MS, file, atMs, version));
    if (!watcher.closed) onSave(file, atMs);
  };
  const watcher = watch([...paths], {
    ignoreInitial: true,
    // Each watched file is an open file on macOS, and a folder may hold thousands of logs.
    ignored: (path, stats) =>
      !paths.includes(path) && (FOREIGN.test(path) || (stats?.isFile() === true && !SOURCE.test(path))),
  });
  watcher.on('error', (error) => console.error(`note: some saves may go unnoticed: ${error}`));
  return watcher.on('all', (_, file) => {
    if (!SOURCE.test(file) && !paths.includes(file)) return;
    clearTimeout(timers.get(file));
    timers.set(file, setTimeout(look, QUIET_MS, file, Date.now()));
  });
}

function versionOf(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  return `${stats?.mtimeMs} ${stats?.size}`;
}
