import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSource } from '../../../../runner/submission/glomers/find-programs.ts';
import { type LabBundle, LoadedSubmission } from '../../../../runner/submission/loaded-submission.ts';
import { orNothing } from '../../../../runner/submission/or-nothing.ts';
import { writePatched } from '../../../../runner/submission/source-patch.ts';
import type { LoadOptions, Stub, Submission, SubmissionKind } from '../../../../runner/submission/submission.ts';
import { temporaryCopy } from '../../../../runner/submission/temporary-copy.ts';
import type { LabEntry } from '../../../../testkit/lab-test/lab-entry.ts';
import { localModules } from '../../glomers/go-module.ts';
import { advise } from '../advise.ts';
import { notesOnIgnoredSettings } from '../ignored-settings.ts';
import { GO_SOURCE_RULES, goFiles } from '../source-files.ts';
import { findToolchain } from '../toolchain.ts';
import { labPackageBundle, labPackageChangedAtMs, labPackageStub } from './lab-package.ts';

/** The declarations that students get. The build replaces them. */
const DECLARATIONS = 'lab/lab.go';

export const LAB_MODULE: SubmissionKind = {
  isCertain: true,
  find(folder) {
    const has = (path: string): boolean => existsSync(join(folder, path));
    // MIT's handout may have a package for a lecturer's lab, too, and builds it itself.
    if (!has('go.mod') || has('labrpc')) return undefined;
    return has(DECLARATIONS) || usesDeclarations(folder) ? new LabModule(folder) : undefined;
  },
};

function usesDeclarations(root: string): boolean {
  const folders = readdirSync(root, { withFileTypes: true }).filter((each) => each.isDirectory());
  return folders.some(({ name }) =>
    orNothing(() => goFiles(join(root, name)))?.some((file) => {
      const text = readSource(join(root, name, file));
      return text.includes('/lab"') && text.includes('lab.Env');
    }),
  );
}

/** A Go module with one package for each of a lecturer's labs. */
export class LabModule implements Submission {
  readonly language = 'Go';
  readonly sources = GO_SOURCE_RULES;
  readonly courseId = undefined;
  /** A lab's seeds are the same in every language. */
  readonly slowness = 1;
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  get goVersion(): string {
    return findToolchain().version;
  }

  notesOn(): string[] {
    return notesOnIgnoredSettings();
  }

  partsIn(): string[] {
    return ['all'];
  }

  stubOf(lab: LabEntry): Stub | undefined {
    return labPackageStub(this.folder, lab);
  }

  changedAtMs(lab: LabEntry): number {
    return labPackageChangedAtMs(this.folder, lab);
  }

  movedTo(there: (path: string) => string): Submission {
    return new LabModule(there(this.folder));
  }

  async load(labs: readonly LabEntry[], { patches = [], ...options }: LoadOptions = {}): Promise<LoadedSubmission> {
    // Go's compiler reads its files from the disk, so it gets a patched copy.
    const root = patches.length === 0 ? this.folder : temporaryCopy(this.folder);
    writePatched(root, patches);
    const module = { root, moduleFolder: root, localModules: localModules(root, root) };
    const bundles = new Map<string, LabBundle>();
    for (const lab of labs) bundles.set(lab.name, await labPackageBundle(module, lab, options));
    return new LoadedSubmission(root, labs, bundles, { language: 'Go', hasGoNames: false, advise });
  }
}
