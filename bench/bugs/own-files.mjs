import { realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { containsLab, findLabTree, folderOf, labFolders } from '../../src/languages/go/build/go-target.ts';
import { sourceFiles } from '../../src/languages/go/build/source-files.ts';

/** Files of the course's tester, and packages that the handout has complete. */
const GIVEN =
  /^\w+\/(config|persister)\.go$|(^|\/)test\.go$|^(raft1|kvraft1\/rsm)\/(server|proxy)\.go$|^kvsrv1\/rpc\/|^shardkv1\/(shardcfg|kvsrv1)\//;

/**
 * The files in which a student writes some labs, relative to the solution's folder. Those of the labs below, such as the
 * Raft of a service, are not among them.
 *
 * @param {string} folder a handout in Go.
 * @param {string[]} labs
 */
export function ownFiles(folder, labs) {
  const labTree = findLabTree(folder);
  // The folder of one lab may lie in that of another: `kvraft1/rsm`.
  const innermostFirst = labFolders(labTree).sort((a, b) => b.length - a.length);
  return labs
    .filter((lab) => containsLab(labTree, lab))
    .map((lab) => folderOf(labTree, lab))
    .flatMap((own) =>
      [...sourceFiles(join(labTree.root, own))].filter((path) => {
        const file = relative(labTree.root, path);
        const owner = innermostFirst.find((each) => file.startsWith(`${each}/`));
        return owner === own && file.endsWith('.go') && !GIVEN.test(file);
      }),
    )
    .map((path) => relative(realpathSync(folder), path));
}
