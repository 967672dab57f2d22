import { posix } from 'node:path';
import { FileSystem } from './file-system.ts';
import type { Capacity } from './inodes.ts';
import { ProcessFiles } from './process-files.ts';

/** The place of the hand-out's `src` on a lab's machine. */
export const HAND_OUT = '/student/6.5840/src';

/** The working folder of a program on the student's machine, relative to the hand-out, and the folders in it. */
export interface WorkingFolder {
  path: string;
  folders: readonly string[];
}

const CAPACITY = { bytes: 4 * 2 ** 20, names: 20_000, dropsContent: true };

/** Git keeps no empty folder, and often ignores logs. So the student's machine may have these, though the submission has not. */
const LIKE_A_LOG = /log|debug|trace|out|te?mp|\.txt$/i;

/**
 * The files of a lab's node, which are there for its logs. No other node sees them, and a crash ends them: else they would
 * be a way around the network and the persister.
 *
 * Nothing that works on the student's machine may end the node. That machine has folders and files which this one lacks,
 * and more room.
 *
 * @param working absent for a program that is no lab's: it works in the root, and any path may exist.
 */
export function nodeFiles(nowMs: number, working?: WorkingFolder): ProcessFiles {
  if (working === undefined)
    return new ProcessFiles(FileSystem.create({ capacity: CAPACITY, isRoot: true, mayExist: () => true }, nowMs));
  const mayHave = (path: string) =>
    LIKE_A_LOG.test(path) || working.folders.some((name) => path.startsWith(`${name}/`));
  return labFiles({ folder: working.path, capacity: CAPACITY, mayHave }, nowMs);
}

interface LabMachine {
  /** The working folder, relative to the hand-out. The student's machine may have anything outside of it and `/tmp`. */
  folder: string;
  capacity: Capacity;
  /** Tells whether the student's machine may have a path within that folder. */
  mayHave(path: string): boolean;
}

/** A process on a new machine. It runs as root, as programs do in a grader's container. */
export function labFiles({ folder, capacity, mayHave }: LabMachine, nowMs: number): ProcessFiles {
  const home = posix.join(HAND_OUT, folder, '/');
  const mayExist = (path: string, caller: { cwdPath: string }) => {
    const whole = posix.resolve(path.startsWith('/') ? '/' : caller.cwdPath, path);
    if (/^(\/var)?\/tmp\//.test(whole)) return LIKE_A_LOG.test(whole.slice(whole.indexOf('tmp/') + 'tmp/'.length));
    return !whole.startsWith(home) || mayHave(whole.slice(home.length));
  };
  const files = new ProcessFiles(FileSystem.create({ capacity, isRoot: true, mayExist }, nowMs)).atTime(nowMs);
  files.chdir(files.system.find(files, `${home}.`, { makesPath: true }).folder);
  return files;
}
