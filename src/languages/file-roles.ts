import { labsBegunIn } from './go/build/begun-files.ts';
import { isSource, mayBeNeeded } from './go/handout/lay-over.ts';

/** What a file of an upload is, judged by that file alone. Paths have slashes. */
interface FileRoles {
  /** True for code that a handout's build compiles, and that is no test. */
  isSource(path: string): boolean;

  /** Tells whether a file that no pattern of a handout takes could be the reason why a student's code builds at home. */
  mayBeNeeded(path: string): boolean;

  /** The names of our labs that are begun in a file. Undefined if only the file's place can tell. */
  labsIn(path: string, text: string): string[] | undefined;
}

/** The reader of uploads starts for each submission, and must load neither builders nor tests. So these are listed apart. */
export const FILE_ROLES: FileRoles = { isSource, mayBeNeeded, labsIn: labsBegunIn };
