import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import type { Course } from '../../labs/courses/course.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { BuildForm } from './build-form.ts';
import type { LoadedSubmission } from './loaded-submission.ts';
import type { Snapshot, SourceRules } from './snapshot.ts';
import type { SourcePatch } from './source-patch.ts';

/** The code that somebody wrote for the labs, in one language. It answers everything that depends on the language. */
export interface Submission {
  /** The folder with the code, absolute. */
  readonly folder: string;
  /** The folder with all of its sources, if that is another one. A student who works in one package edits the others, too. */
  readonly top?: string;
  /** `JavaScript` stands for any script that speaks Maelstrom's protocol. */
  readonly language: 'TypeScript' | 'JavaScript' | 'Go';
  readonly sources: SourceRules;
  /** The course whose hand-out has this layout; undefined: the layout is the same in all courses. */
  readonly courseId: string | undefined;
  /** Duration of a run as a multiple of one in TypeScript. The usual number of seeds is divided by it. */
  readonly slowness: number;
  /** The version of Go on which its runs depend, for replays; undefined: they depend on none. @throws LabsError without a `go` command. */
  readonly goVersion: string | undefined;

  /** Names of the parts of a course that it contains; `all` stands for every part. */
  partsIn(course: Course): string[];

  /** The place to start in a lab whose code is still the stub; undefined for any other. */
  stubOf?(lab: LabEntry): Stub | undefined;

  /** The place to start in a test's part, if that is a later part of its lab and is not begun. */
  partStubOf?(test: { name: string; entry: LabEntry }): Stub | undefined;

  /** The time at which a lab's own files last changed, as Unix time in ms. */
  changedAtMs?(lab: LabEntry): number;

  /** The path of the program that was chosen for a lab, where there were several to choose from. */
  programFor?(lab: LabEntry): string | undefined;

  /** A sentence for each of the user's settings that the build of a lab ignores. */
  notesOn?(lab: LabEntry): string[];

  /** The same submission in a copy of its folder. @param there gives the path that a file has in the copy. */
  movedTo(there: (path: string) => string): Submission;

  /** Builds what it has for the given labs. @throws LabsError when a lab's code is missing or does not build. */
  load(labs: readonly LabEntry[], options?: LoadOptions): Promise<LoadedSubmission>;
}

/** A file that is as the hand-out or `labs init` has it. */
export interface Stub {
  /** Something that a part needs, and that the file never names. */
  unused?: string;
  /** Absolute. */
  path: string;
  /** Present if the file only exports what other files define: their paths, as it writes them. */
  reexported?: readonly string[];
  /** The function to write first, where that is known. */
  function?: { name: string; line: number };
}

/** A build for a mark has none of the npm packages that the student has installed. */
export interface Grading {
  /** The folder whose node_modules has the packages that the course offers; absent: it offers none. */
  packages?: string | undefined;
}

export interface LoadOptions extends BuildForm {
  grading?: Grading | undefined;
  /** Lab → folder of another submission whose module is taken instead (`--with raft=…`). */
  substitutes?: ReadonlyMap<LabEntry, string>;
  /** Changes of the submission's source files. Only a workspace with a place for each lab takes them. */
  patches?: readonly SourcePatch[];
  /** The folder that the paths of stacks are relative to; absent: the working directory. */
  showFrom?: string;
  /** The sandbox in which the submission is built; absent: it is built in this process, which is for trusted code. */
  sandbox?: Sandbox | undefined;
  /** The version of the sources, for the builds that runs ask for later. */
  snapshot?: Snapshot | undefined;
  /** Tells that this version is no longer wanted. */
  signal?: AbortSignal | undefined;
  /** True to build a handout's own tests as `go test -race` does. */
  isRace?: boolean | undefined;
  /** Hears of work that takes long, before it begins. The process may be too busy then to turn a spinner. */
  onWait?: ((reason: string) => void) | undefined;
}

/** The facts about a submission that are known before it is found. */
export interface Places {
  /** Lab → its module, relative to the folder, as the course's config names it; the others are at the usual places. */
  entries?: Readonly<Record<string, string>>;
  /** The labs whose code is wanted; absent: all. */
  labs?: readonly LabEntry[];
  /** Is the folder all that somebody has handed in? Then a config in it may say where its modules are. */
  isHandedIn?: boolean;
  /** The staff's folder, and the patterns of the student's files that are laid over it. Both folders have the same top, to which the files with hidden tests are relative. */
  handout?:
    | { folder: string; studentFiles?: readonly string[] | undefined; hiddenFiles?: readonly string[] | undefined }
    | undefined;
}

/** A file by which a folder with code is known, relative to it and in lower case, and the lab or language that it shows. */
export type Sign = readonly [file: string, shows: string];

/** A layout in which people hand in code. Each language lists its own. */
export interface SubmissionKind {
  /** True if its files leave no doubt, so that it is asked before the other kinds. */
  readonly isCertain?: boolean;
  /** The signs of a folder with code for these labs. Absent: it has none of its own. */
  signsOf?(labs: readonly LabEntry[]): Sign[];
  /** The submission of this kind in a folder; undefined when there is none. */
  find(folder: string, places: Places): Submission | undefined;
}
