import { FileSystem } from './file-system.ts';
import { ProcessFiles } from './process-files.ts';

/**
 * The files of a lab's node, which are there for its logs. No other node sees them, and a crash ends them: else they would
 * be a way around the network and the persister.
 *
 * Nothing that works on the student's machine may end the node. That machine has folders and files which this one lacks,
 * and more room.
 */
export function nodeFiles(nowMs: number): ProcessFiles {
  const capacity = { bytes: 4 * 2 ** 20, names: 20_000, dropsContent: true };
  return new ProcessFiles(FileSystem.create({ capacity, isRoot: true, makesPaths: true }, nowMs));
}
