import type { Program } from '../runner/submission/glomers/find-programs.ts';
import type { LabBundle, Wording } from '../runner/submission/loaded-submission.ts';
import type { SourceRules } from '../runner/submission/snapshot.ts';
import type { LoadOptions, Places, Submission, SubmissionKind } from '../runner/submission/submission.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';

/** What the rest of the program may ask a language before it has a {@link Submission}, which answers the other questions. */
export interface LanguageSupport {
  readonly name: Submission['language'];
  readonly kinds: readonly SubmissionKind[];
  readonly programs: MaelstromPrograms;
  readonly search: CodeSearch;

  /** The installed release of its compiler. Absent: no run depends on one. @throws LabsError if there is none that works. */
  release?(): string;

  /** The possible places of a lab's code in a workspace, relative to it. A folder ends with a slash. */
  placesOf(lab: string): string[];

  /** The absolute path of a lab's code at one of these places; undefined if there is none. */
  codeOf(folder: string, lab: Pick<LabEntry, 'name' | 'makers'>): string | undefined;

  /** Takes a folder for a workspace with the code at these places, whatever it has. */
  workspaceAt(folder: string, places: Places): Submission;
}

/** Lab → its module, as the course's config names it. */
type Entries = Readonly<Record<string, string>>;

/** The part of a language that looks through a folder that was handed in, before anything is built. Paths are absolute. */
export interface CodeSearch {
  /** Tells whether a path names a source file that is no test. */
  isSource(path: string): boolean;

  /** Tells whether a lab has code where grading looks for it. */
  hasLab(folder: string, lab: LabEntry, entries: Entries): boolean;

  /** The files anywhere below a folder in which a lab is begun. @param courseLabs the code of one is not taken for another's. */
  begunFiles(folder: string, lab: LabEntry, courseLabs: readonly LabEntry[]): string[];

  /** Further files that may have the code of a lab that seems to be absent. */
  misnamedFiles?(folder: string, lab: LabEntry): string[];

  /**
   * The files from which some labs are built; undefined if they are not in this language, or their imports cannot be followed.
   *
   * @param texts by their paths from the folder, with slashes. The result has such paths, too.
   */
  builtFiles(
    texts: ReadonlyMap<string, string>,
    labs: readonly LabEntry[],
    place: { folder: string; entries: Entries },
  ): string[] | undefined;

  /** A sentence for each reason why the build may take other files than the student has meant. */
  warningsOn?(folder: string): string[];
}

/** The part of a language that Gossip Glomers needs. One submission may have programs in several languages. */
export interface MaelstromPrograms {
  readonly name: Submission['language'];
  readonly sources: SourceRules;
  readonly slowness: number;
  readonly wording?: Wording;
  /** Matches the path of a source file. */
  readonly extension: RegExp;

  /** Tells whether a file with this text starts a program. */
  isMain(text: string): boolean;

  /** Tells whether a folder has code for MIT's labs, so that its programs are not meant. */
  isOfLabs(folder: string, places: Places): boolean;

  /** The folder with all sources of the programs in a folder, if that lies above it. @param top nothing above it counts. */
  topOf?(folder: string, top: string | undefined): string | undefined;

  /** The name that the compiler gives to the binary of the program at a path, if that is not the path's own. */
  binaryNameOf?(path: string): string | undefined;

  /** A sentence for each of the user's settings that the builds ignore. */
  notesOn(programs: readonly Program[], folder: string): string[];

  /** Builds the program with this main file. @param top nothing above it belongs to the program. */
  load(file: string, top: string | undefined, entry: LabEntry, options: LoadOptions): Promise<LabBundle>;
}
