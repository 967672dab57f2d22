import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isOutside } from '../../../base/paths.ts';
import type { Course } from '../../../labs/courses/course.ts';
import { entryCalled } from '../../../runner/submission/lab-entries.ts';
import { type LabBundle, LoadedSubmission } from '../../../runner/submission/loaded-submission.ts';
import type { LoadOptions, Stub, Submission, SubmissionKind } from '../../../runner/submission/submission.ts';
import { provePortError } from '../../../runner/verdict/prove-port-error.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { localModules } from '../glomers/go-module.ts';
import { originalsBundle } from '../handout/originals-bundle.ts';
import { ownTestsCompile } from '../handout/own-tests-compile.ts';
import { GO_WORDING } from './advise.ts';
import { firstFunctionsOf, functionAt, functionIn } from './begun-files.ts';
import { GoStackMap } from './go-stack-map.ts';
import { courseOf, findLabTree, folderOf, type LabTree, partsIn, TYPICAL_FILES } from './go-target.ts';
import { notesOnIgnoredSettings } from './ignored-settings.ts';
import { loadGo } from './load-go.ts';
import { labPackageBundle, labPackageStub } from './own-lab/lab-package.ts';
import { blameSignature, findSuspects, type Suspects } from './signatures/blame-signature.ts';
import { calledPackages } from './signatures/tester-calls.ts';
import { GO_SOURCE_RULES } from './source-files.ts';
import { findToolchain } from './toolchain.ts';

/** The place to start, if a lab's first functions are all still empty. A function that has moved is not. */
export function goStub(labTree: LabTree, lab: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder === undefined) return undefined;
  const stubs = firstFunctionsOf(entryCalled(lab)).map((each) => emptyFunction(join(labTree.root, folder), each));
  return stubs.includes(undefined) ? undefined : stubs[0];
}

function goPartStub(labTree: LabTree, lab: string, test: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder !== undefined && test.startsWith('kvraft/snapshots/')) return withoutSnapshots(join(labTree.root, folder));
  const place = entryCalled(lab)?.go?.firstOfPart?.[test.split('/')[1] ?? ''];
  if (folder === undefined || place === undefined) return undefined;
  const stub = emptyFunction(join(labTree.root, folder), functionAt(place));
  return stub?.function?.name === 'persist' && savesState(join(labTree.root, folder)) ? undefined : stub;
}

/** No tester calls `persist`, so a function of another name may do its work. */
function savesState(folder: string): boolean {
  return hasCode(folder, /\.Save\w*\(/, /^(?:config|server)\.go$|test\.go$/);
}

function withoutSnapshots(folder: string): Stub | undefined {
  const path = join(folder, 'server.go');
  const isBegun = !existsSync(path) || hasCode(folder, /snapshot/i, /^config\.go$|test\.go$/);
  return isBegun ? undefined : { path, unused: 'rf.Snapshot' };
}

/** Searches a package without its comments. @param testerFiles matches the names of the files to leave out. */
function hasCode(folder: string, pattern: RegExp, testerFiles: RegExp): boolean {
  return readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && file.name.endsWith('.go') && !testerFiles.test(file.name))
    .some(({ name }) => pattern.test(readFileSync(join(folder, name), 'utf8').replaceAll(/\/\/.*/g, '')));
}

function emptyFunction(folder: string, { file, name }: { file: string; name: string }): Stub | undefined {
  const path = join(folder, file);
  const found = existsSync(path) ? functionIn(readFileSync(path, 'utf8'), name) : undefined;
  return found?.isEmpty ? { path, function: { name, line: found.line } } : undefined;
}

export const MIT_HANDOUT: SubmissionKind = {
  signsOf: () => TYPICAL_FILES.map((file) => [file, 'go']),
  find(folder, { isHandedIn = false }) {
    const labTree = findLabTree(folder);
    // What lies above a folder that was handed in is somebody else's.
    const isOther = labTree === undefined || (isHandedIn && isOutside(folder, labTree.moduleFolder));
    return isOther ? undefined : new GoSubmission(folder, labTree, isHandedIn);
  },
};

/** A folder in a hand-out of the course. */
class GoSubmission implements Submission {
  readonly language = 'Go';
  readonly sources = GO_SOURCE_RULES;
  readonly slowness = 2;
  readonly folder: string;
  readonly #labTree: LabTree;
  readonly #isHandedIn: boolean;

  constructor(folder: string, labTree: LabTree, isHandedIn: boolean) {
    this.folder = folder;
    this.#labTree = labTree;
    this.#isHandedIn = isHandedIn;
  }

  get top(): string {
    const { moduleFolder } = this.#labTree;
    return isOutside(this.folder, moduleFolder) ? moduleFolder : this.folder;
  }

  get courseId(): string {
    return courseOf(this.#labTree);
  }

  get goVersion(): string {
    return findToolchain().version;
  }

  notesOn(): string[] {
    return notesOnIgnoredSettings();
  }

  partsIn(course: Course): string[] {
    return partsIn(this.#labTree, course);
  }

  stubOf(lab: LabEntry): Stub | undefined {
    return lab.makers ? labPackageStub(this.#labTree.root, lab) : goStub(this.#labTree, lab.name);
  }

  partStubOf({ name, entry }: { name: string; entry: LabEntry }): Stub | undefined {
    return goPartStub(this.#labTree, entry.name, name);
  }

  changedAtMs({ name }: LabEntry): number {
    const folder = join(this.#labTree.root, folderOf(this.#labTree, name) ?? '');
    const files = readdirSync(folder).filter((file) => file.endsWith('.go'));
    return Math.max(0, ...files.map((file) => statSync(join(folder, file), { throwIfNoEntry: false })?.mtimeMs ?? 0));
  }

  movedTo(there: (path: string) => string): Submission {
    const { root, moduleFolder } = this.#labTree;
    return new GoSubmission(
      there(this.folder),
      { ...this.#labTree, root: there(root), moduleFolder: there(moduleFolder) },
      this.#isHandedIn,
    );
  }

  async load(
    labs: readonly LabEntry[],
    { showFrom = process.cwd(), sandbox, onWait, ...form }: LoadOptions = {},
  ): Promise<LoadedSubmission> {
    const labTree = this.#withModules(sandbox !== undefined);
    const bundles = new Map<string, LabBundle>();
    for (const lab of labs) {
      const { name, goPackage } = lab;
      if (goPackage !== undefined) {
        const options = { ...form, showFrom, sandbox, onWait, defersHooks: sandbox === undefined };
        bundles.set(name, await originalsBundle(labTree.moduleFolder, lab, options));
        continue;
      }
      if (lab.makers !== undefined) {
        bundles.set(name, await labPackageBundle(labTree, lab, { ...form, showFrom, sandbox, onWait }));
        continue;
      }
      const built = await loadGo(labTree, name, sandbox, onWait, form).catch(async (error: unknown) => {
        if (!form.grading) throw error;
        const hint = 'grade it with the tests in your handout (--handout DIR), or by hand';
        throw await provePortError(error, () => ownTestsCompile({ labTree, lab: name, sandbox, onWait }), hint);
      });
      const { root } = this.#labTree;
      let suspects: Suspects | undefined;
      bundles.set(name, {
        ...built,
        readMap: () => new GoStackMap(root, showFrom, built.inputs),
        blameDeclaration: (failure, hasOwnFrames) => {
          suspects ??= findSuspects({
            root,
            packages: calledPackages(this.#labTree, name),
            usesNetRpc: name === 'mapreduce',
          });
          return blameSignature(suspects, failure, hasOwnFrames);
        },
      });
    }
    const isAbove = isOutside(this.#labTree.root, this.folder);
    return new LoadedSubmission(isAbove ? this.folder : this.#labTree.root, labs, bundles, GO_WORDING);
  }

  /** The hand-out with its other modules. Code that is not trusted has only those inside the submission. */
  #withModules(isSandboxed: boolean): LabTree {
    const { moduleFolder } = this.#labTree;
    const top = isOutside(moduleFolder, this.folder) ? this.folder : moduleFolder;
    const named = localModules(moduleFolder, this.#isHandedIn ? top : undefined);
    const inside = isSandboxed ? localModules(moduleFolder, top) : named;
    return {
      ...this.#labTree,
      localModules: inside,
      outsideModules: Object.keys(named).filter((name) => !Object.hasOwn(inside, name)),
    };
  }
}
