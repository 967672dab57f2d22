import { join } from 'node:path';
import type { Handouts, MitHandout } from '../../handouts.ts';
import { containsLab, courseOf, findLabTree, folderOf, type LabTree, labFolders } from '../build/go-target.ts';
import { testedFolders } from '../build/go-test/go-package.ts';
import { chooseMachine, wantedMachine, whyNoNativeMachine } from '../build/go-test/machines.ts';
import { misfitOf } from '../build/signatures/misfit.ts';
import { CARRIED_MODULES, modulesToCarry } from '../build/staff-modules.ts';
import { findToolchain, folderForPrograms } from '../build/toolchain.ts';
import { unknownMains } from '../build/unknown-mains.ts';
import { unknownLayout, unknownPackages } from '../build/unknown-packages.ts';
import { dotFilesOfTests } from './dot-files.ts';
import { describeLeftOut, glanceAtTests, listTests } from './list-tests.ts';
import { lacksPorts, topOf, withOwnTests } from './own-tests.ts';
import { resolveHandout } from './resolve-handout.ts';
import { studentGlobs } from './student-globs.ts';
import { testBuild } from './test-build.ts';

export const GO_HANDOUTS: Handouts = {
  findMit(folder) {
    const labTree = findLabTree(folder);
    return labTree && mitHandout(labTree);
  },
  topOf,
  lacksPorts,
  testedFolders,
  glanceAtTests: (folder) => glanceAtTests(folder).map(({ name }) => name),
  unknownLayout,
  readerFor: (machineOf) => ({
    resolve: (config, folder, mayLackTests) =>
      resolveHandout(config, folder, { build: testBuild(machineOf(config), config.race), mayLackTests }),
    studentGlobs,
  }),
  describeLeftOut,
  tryOut: async (handout, entry, options) => (await import('./try-handout.ts')).tryHandout(handout, entry, options),
  files: { studentGlobs, dotFilesOfTests, modulesFolder: CARRIED_MODULES, modulesToCarry },
  machines: {
    wanted: wantedMachine,
    choose: chooseMachine,
    whyNoNative: whyNoNativeMachine,
    folderForPrograms: () => folderForPrograms(findToolchain()),
  },
};

function mitHandout(labTree: LabTree): MitHandout {
  const { root, moduleFolder } = labTree;
  return {
    root,
    moduleFolder,
    courseId: () => courseOf(labTree),
    folderOf: (lab) => folderOf(labTree, lab),
    labFolders: () => labFolders(labTree),
    contains: (lab) => containsLab(labTree, lab),
    testsOf(lab) {
      const folder = folderOf(labTree, lab);
      return folder === undefined ? [] : listTests(join(root, folder), { machine: 'wasm' }, 0).map(({ name }) => name);
    },
    misfitOf: (lab) => misfitOf(labTree, lab),
    unknownPackages: () => unknownPackages(labTree),
    unknownMains: () => unknownMains(root),
    withOwnTests: (config, machine) => withOwnTests(config, labTree, machine),
  };
}
