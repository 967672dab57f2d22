import { relative } from 'node:path';
import { realPath } from '../../../base/paths.ts';
import { HANDOUT_COURSE } from '../../../labs/courses/course.ts';
import { type LabBundle, LoadedSubmission } from '../../../runner/submission/loaded-submission.ts';
import type { LoadOptions, Places, Submission, SubmissionKind } from '../../../runner/submission/submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { GO_WORDING } from '../build/advise.ts';
import { MIT_HANDOUT } from '../build/go-submission.ts';
import { notesOnIgnoredSettings } from '../build/ignored-settings.ts';
import { GO_SOURCE_RULES } from '../build/source-files.ts';
import { findToolchain } from '../build/toolchain.ts';
import { layOver } from './lay-over.ts';
import { originalsBundle } from './originals-bundle.ts';

type Handout = NonNullable<Places['handout']>;

export const HANDOUT: SubmissionKind = {
  isCertain: true,
  find(folder, { handout, labs = [], isHandedIn = false }) {
    if (handout === undefined) return undefined;
    // Our ports give a second opinion on the same files.
    if (labs.some(({ goPackage }) => goPackage === undefined))
      return MIT_HANDOUT.find(layOver(folder, handout).top, { isHandedIn });
    const isOwnCopy = !isHandedIn && relative(realPath(handout.folder), folder) === '';
    return new HandoutSubmission(folder, isOwnCopy ? undefined : handout);
  },
};

/** Code in Go that only a handout's own tests judge. */
class HandoutSubmission implements Submission {
  readonly language = 'Go';
  readonly sources = GO_SOURCE_RULES;
  readonly courseId = HANDOUT_COURSE;
  readonly slowness = 2;
  readonly folder: string;
  readonly #handout: Handout | undefined;

  /** @param handout undefined if the folder has the tests itself. */
  constructor(folder: string, handout: Handout | undefined) {
    this.folder = folder;
    this.#handout = handout;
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

  movedTo(there: (path: string) => string): Submission {
    return new HandoutSubmission(there(this.folder), this.#handout);
  }

  async load(labs: readonly LabEntry[], options: LoadOptions = {}): Promise<LoadedSubmission> {
    const from = this.#handout === undefined ? this.folder : layOver(this.folder, this.#handout);
    const bundles = new Map<string, LabBundle>();
    for (const lab of labs) bundles.set(lab.name, await originalsBundle(from, lab, options));
    return new LoadedSubmission(this.folder, labs, bundles, GO_WORDING);
  }
}
