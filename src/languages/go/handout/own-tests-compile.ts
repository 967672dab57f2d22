import { join, relative } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { folderOf, type LabTree } from '../build/go-target.ts';
import { Originals, type OriginalsRequest } from '../build/go-test/originals.ts';
import { doesNotCompile } from '../build/probe.ts';
import { goFiles } from '../build/source-files.ts';

interface PortBuild extends Pick<OriginalsRequest, 'sandbox' | 'onWait'> {
  labTree: LabTree;
  lab: string;
}

/** Builds the tests that a lab's package has of its own, to find out whether only ours fail. False if it has none. */
export async function ownTestsCompile({ labTree, lab, ...tools }: PortBuild): Promise<boolean> {
  const path = join(labTree.root, folderOf(labTree, lab) ?? '');
  if (!goFiles(path).some((name) => name.endsWith('_test.go'))) return false;
  const top = labTree.moduleFolder;
  try {
    await Originals.build({ ...tools, top, folder: relative(top, path) });
    return true;
  } catch (error) {
    // Any other end, such as a call that only Linux has, proves nothing against the code.
    if (!(error instanceof LabsError)) throw error;
    return error.code !== 'vet-error' && !doesNotCompile(error);
  }
}
