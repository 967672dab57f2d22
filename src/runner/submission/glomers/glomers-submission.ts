import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import type { Course } from '../../../labs/courses/course.ts';
import { advise } from '../../../languages/go/build/advise.ts';
import { GoStackMap } from '../../../languages/go/build/go-stack-map.ts';
import { findLabTree } from '../../../languages/go/build/go-target.ts';
import { loadGo } from '../../../languages/go/build/load-go.ts';
import { findToolchain } from '../../../languages/go/build/toolchain.ts';
import { folderWith, moduleOf } from '../../../languages/go/glomers/go-module.ts';
import { hiddenSourceNotes } from '../../../languages/typescript/build/hidden-sources.ts';
import { modulePlaces } from '../../../languages/typescript/build/module-places.ts';
import { readTsconfig } from '../../../languages/typescript/build/tsconfig.ts';
import { TYPESCRIPT, TypeScriptSubmission } from '../../../languages/typescript/build/typescript-submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { partOf } from '../../../testkit/lab-test/lab-test.ts';
import { type LabBundle, LoadedSubmission } from '../loaded-submission.ts';
import type { LoadOptions, Places, Submission, SubmissionKind } from '../submission.ts';
import { candidatesFor, chooseProgram } from './choose-program.ts';
import { findPrograms, folderAround, GO_MAIN, type Program, readSource, SCRIPT } from './find-programs.ts';

export const GLOMERS: SubmissionKind = {
  // These programs have no fixed names.
  signs: [],
  find(path, places) {
    const { labs } = places;
    if (!existsSync(path) || labs?.every(({ standalone }) => standalone === undefined)) return undefined;
    if (statSync(path).isFile())
      return isMainFile(path) ? new GlomersSubmission(path, [programAt(path)], places) : undefined;
    if (labs === undefined && isOfLabs(path, places)) return undefined;
    const programs = findPrograms(path);
    const isMeant = programs.length > 0 || labs !== undefined || Object.keys(places.entries ?? {}).some(isChallenge);
    return isMeant ? new GlomersSubmission(path, programs, places) : undefined;
  },
};

function isChallenge(name: string): boolean {
  return /^[1-6][a-e]?$/.test(name);
}

/** Is the folder one of MIT's labs? A Raft for Maelstrom has a folder `raft`, too. */
function isOfLabs(folder: string, places: Places): boolean {
  const labTree = findLabTree(folder);
  if (labTree !== undefined && !readSource(join(labTree.moduleFolder, 'go.mod')).includes('maelstrom')) return true;
  return TYPESCRIPT.find(folder, places) !== undefined;
}

/** The module of a lab exports the functions that make its servers. */
function isMainFile(file: string): boolean {
  const text = readSource(file);
  if (file.endsWith('.go')) return GO_MAIN.test(text);
  return SCRIPT.test(file) && (/import|require|stdin/.test(text) || !/\bexport/.test(text)) && !/['"]labs\//.test(text);
}

function programAt(file: string): Program {
  const found = findPrograms(dirname(file)).find((program) => program.file === file);
  return found ?? { file, path: file, ownText: readSource(file), texts: [] };
}

/** Programs that speak Maelstrom's protocol: a folder with any number of them, or the main file of one. */
class GlomersSubmission implements Submission {
  readonly courseId = 'gossip-glomers';
  readonly folder: string;
  readonly language: 'Go' | 'JavaScript';
  readonly slowness: number;
  readonly #places: Places;
  readonly #programs: readonly Program[];
  /** The main file, if the submission was named by it. */
  readonly #file: string | undefined;
  /** Challenge → the path that a config names for it. */
  readonly #configured: ReadonlyMap<string, string>;
  /** The folder outside of which everything is somebody else's. */
  readonly #top: string | undefined;

  constructor(path: string, programs: readonly Program[], places: Places) {
    const { entries = {}, isHandedIn = false } = places;
    this.#places = places;
    this.#file = statSync(path).isFile() ? path : undefined;
    this.folder = this.#file === undefined ? path : dirname(path);
    this.#programs = programs;
    this.#top = isHandedIn ? this.folder : undefined;
    const own = isHandedIn ? modulePlaces(this.folder, entries) : { folder: this.folder, entries };
    this.#configured = new Map(Object.entries(own.entries).map(([name, way]) => [name, join(own.folder, way)]));
    const isGo = programs.some(({ file }) => file.endsWith('.go'));
    this.language = isGo ? 'Go' : 'JavaScript';
    this.slowness = isGo ? 2 : 1;
  }

  get top(): string {
    return (this.language === 'Go' && folderWith('go.mod', this.folder, this.#top)) || this.folder;
  }

  get goVersion(): string | undefined {
    return this.language === 'Go' ? findToolchain().version : undefined;
  }

  partsIn({ tests }: Course): string[] {
    const has = (entry: LabEntry) =>
      this.#configured.has(entry.name) || candidatesFor(entry, this.#programs).some((each) => !each.isOfOtherStep);
    const own = tests.filter(({ entry }) => entry.standalone !== undefined && has(entry));
    return own.length === 0 ? ['all'] : [...new Set(own.map(({ id }) => partOf(id)))];
  }

  movedTo(there: (path: string) => string): Submission {
    const path = there(this.#file ?? this.folder);
    return new GlomersSubmission(path, this.#file === undefined ? findPrograms(path) : [programAt(path)], this.#places);
  }

  async load(labs: readonly LabEntry[], options: LoadOptions = {}): Promise<LoadedSubmission> {
    if (labs.some(({ standalone }) => standalone === undefined)) {
      throw new LabsError(
        'no-entry',
        `${shownPath(this.folder)} has programs for Maelstrom, and no lab of this course`,
        {
          hint: 'add --course gossip-glomers, or put "course": "gossip-glomers" into grading.config.json',
        },
      );
    }
    const bundles = new Map<string, LabBundle>();
    for (const entry of labs) {
      const file = this.#mainFileFor(entry);
      bundles.set(
        entry.name,
        await (file.endsWith('.go') ? this.#compile(file, options) : this.#bundle(file, entry, options)),
      );
    }
    return new LoadedSubmission(
      this.folder,
      labs,
      bundles,
      this.language === 'Go' ? { hasGoNames: false, advise } : undefined,
    );
  }

  notesOn(): string[] {
    const ofSettings = this.#programs.flatMap(({ file }) => readTsconfig(file, this.folder).notes);
    return [...ofSettings, ...hiddenSourceNotes(this.folder)];
  }

  programFor(entry: LabEntry): string | undefined {
    const isChosen = this.#programs.length > 1 && !this.#configured.has(entry.name);
    return isChosen ? chooseProgram(entry, this.#programs, this.folder).path : undefined;
  }

  #mainFileFor(entry: LabEntry): string {
    const path = this.#file ?? this.#configured.get(entry.name);
    if (path === undefined) return chooseProgram(entry, this.#programs, this.folder).file;
    if (readSource(path) !== '') return path;
    const [only, ...others] = findPrograms(path);
    if (only !== undefined && others.length === 0) return only.file;
    throw new LabsError(
      'no-entry',
      `grading.config.json names ${shownPath(path)} for ${entry.name}, which is not one program`,
      {
        hint: 'name the main file of the program, or its folder',
      },
    );
  }

  async #compile(
    file: string,
    { sandbox, onWait, isInstrumented, isAnew, probed, showFrom = process.cwd() }: LoadOptions,
  ): Promise<LabBundle> {
    const module = moduleOf(file, this.#top);
    const built = await loadGo(module, relative(module.root, file), sandbox, onWait, {
      isInstrumented,
      isAnew,
      probed,
    });
    const map = new GoStackMap(module.root, showFrom, built.inputs);
    // Maelstrom's library has a node.go and a kv.go, and so have many programs.
    const withoutModules = (stack: string) =>
      stack
        .split('\n')
        .filter((line) => !/@v\d/.test(line))
        .join('\n');
    return { ...built, readMap: () => ({ mapStack: (stack) => map.mapStack(withoutModules(stack)) }) };
  }

  async #bundle(file: string, entry: LabEntry, options: LoadOptions): Promise<LabBundle> {
    const root = this.#top ?? folderAround(file);
    const script = new TypeScriptSubmission(root, { entries: { [entry.name]: relative(root, file) } });
    return (await script.load([entry], options)).bundleOf(entry.name);
  }
}
