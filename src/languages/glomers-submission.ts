import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LabsError } from '../base/errors.ts';
import { shownPath } from '../base/paths.ts';
import type { Course } from '../labs/courses/course.ts';
import { modulePlaces } from '../runner/config/module-places.ts';
import { candidatesFor, chooseProgram } from '../runner/submission/glomers/choose-program.ts';
import { findPrograms, type Program, readSource } from '../runner/submission/glomers/find-programs.ts';
import { type LabBundle, LoadedSubmission } from '../runner/submission/loaded-submission.ts';
import type { SourceRules } from '../runner/submission/snapshot.ts';
import type { LoadOptions, Places, Submission, SubmissionKind } from '../runner/submission/submission.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { LanguageSupport } from './language-support.ts';
import { LANGUAGES, USUAL_LANGUAGE } from './list.ts';

export const GLOMERS: SubmissionKind = {
  find(path, places) {
    const { labs } = places;
    if (!existsSync(path) || labs?.every(({ standalone }) => standalone === undefined)) return undefined;
    if (statSync(path).isFile())
      return isMainFile(path) ? new GlomersSubmission(path, [programAt(path)], places) : undefined;
    if (labs === undefined && LANGUAGES.some(({ programs }) => programs.isOfLabs(path, places))) return undefined;
    const programs = findPrograms(path);
    const isMeant = programs.length > 0 || labs !== undefined || Object.keys(places.entries ?? {}).some(isChallenge);
    return isMeant ? new GlomersSubmission(path, programs, places) : undefined;
  },
};

function isChallenge(name: string): boolean {
  return /^[1-6][a-e]?$/.test(name);
}

function languageOf(file: string): LanguageSupport | undefined {
  return LANGUAGES.find(({ programs }) => programs.extension.test(file));
}

function isMainFile(file: string): boolean {
  return languageOf(file)?.programs.isMain(readSource(file)) ?? false;
}

function programAt(file: string): Program {
  const found = findPrograms(dirname(file)).find((program) => program.file === file);
  return found ?? { file, path: file, ownText: readSource(file), texts: [] };
}

/** Programs that speak Maelstrom's protocol: a folder with any number of them, or the main file of one. */
class GlomersSubmission implements Submission {
  readonly courseId = 'gossip-glomers';
  readonly folder: string;
  readonly language: Submission['language'];
  readonly sources: SourceRules;
  readonly slowness: number;
  readonly #support: LanguageSupport;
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
    // A project in any language may have some scripts, too.
    const languages = programs.map(({ file }) => languageOf(file));
    this.#support = LANGUAGES.findLast((language) => languages.includes(language)) ?? USUAL_LANGUAGE;
    this.language = this.#support.programs.name;
    this.sources = this.#support.programs.sources;
    this.slowness = this.#support.programs.slowness;
  }

  get top(): string {
    return this.#support.programs.topOf?.(this.folder, this.#top) ?? this.folder;
  }

  get goVersion(): string | undefined {
    return this.#support.release?.();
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
      const { programs } = languageOf(file) ?? USUAL_LANGUAGE;
      bundles.set(entry.name, await programs.load(file, this.#top, entry, options));
    }
    return new LoadedSubmission(this.folder, labs, bundles, this.#support.programs.wording);
  }

  notesOn(): string[] {
    return this.#support.programs.notesOn(this.#programs, this.folder);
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
}
