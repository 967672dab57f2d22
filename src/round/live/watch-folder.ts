import { statfsSync, statSync } from 'node:fs';
import { type FSWatcher, watch } from 'chokidar';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { SCENARIO_SUFFIX } from '../../testkit/lab-test/user-scenario.ts';

/** Time without changes after which a save is complete. Editors write a file in several steps. */
const QUIET_MS = 20;
/** Time after which the files are looked at once more. Chokidar drops a change that follows another within 50 ms. */
const SETTLED_MS = 120;
const SOURCE = /\.(?:[cm]?[tj]sx?|json|go|mod|sum|work)$/;
const FOREIGN = /[/\\](?:node_modules|\.[^/\\]+)$/;

/** Linux's numbers for the file systems that another system may change without an event (`man 2 statfs`). */
const SILENT_FILE_SYSTEMS = {
  /** The drives of Windows in WSL 2, such as /mnt/c. */
  plan9: 0x01021997,
  /** The same in WSL 1. */
  drvfs: 0x53464846,
  nfs: 0x6969,
  cifs: 0xff534d42,
  smb2: 0xfe534d42,
  afs: 0x5346414f,
  /** sshfs, and the shared folders of most virtual machines. */
  fuse: 0x65735546,
  virtualBox: 0x786f4256,
};
const POLL_MS = 300;

function sendsNoEvents(path: string): boolean {
  const type = process.platform === 'linux' ? orNothing(() => statfsSync(path).type >>> 0) : undefined;
  return type !== undefined && Object.values(SILENT_FILE_SYSTEMS).includes(type);
}

/** True for a file whose change may add or remove tests. */
export function isTestFile(path: string): boolean {
  return path.endsWith('_test.go') || path.endsWith(SCENARIO_SUFFIX);
}

/** Calls back when a source file at or below one of the paths has been saved, created or deleted. */
export function watchFolder(paths: readonly string[], onSave: (file: string) => void): FSWatcher {
  const timers = new Map<string, NodeJS.Timeout>();
  const look = (file: string, told?: string): void => {
    const version = versionOf(file);
    if (version === told) return;
    timers.set(file, setTimeout(look, SETTLED_MS, file, version));
    if (!watcher.closed) onSave(file);
  };
  const watcher = watch([...paths], {
    ignoreInitial: true,
    usePolling: paths.some(sendsNoEvents),
    interval: POLL_MS,
    // Each watched file is an open file on macOS, and a folder may hold thousands of logs.
    ignored: (path, stats) =>
      !paths.includes(path) && (FOREIGN.test(path) || (stats?.isFile() === true && !SOURCE.test(path))),
  });
  watcher.on('error', (error) => console.error(`note: some saves may go unnoticed: ${error}`));
  return watcher.on('all', (_, file) => {
    if (!SOURCE.test(file) && !paths.includes(file)) return;
    clearTimeout(timers.get(file));
    timers.set(file, setTimeout(look, QUIET_MS, file));
  });
}

function versionOf(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  return `${stats?.mtimeMs} ${stats?.size}`;
}
