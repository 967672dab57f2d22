import type { Course } from '../../labs/courses/course.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import type { ResolvedConfig } from './resolve-config.ts';
import type { Config } from './schema.ts';

/** What a config needs to know about a handout's own tests. Only the handout's language can tell. */
export interface HandoutReader {
  /**
   * Makes a course of the tests in a folder, with the config's parts and points.
   *
   * @param mayLackTests true if the config may name tests that this folder does not have.
   * @throws LabsError if the folder has no tests.
   */
  resolve(config: Config, folder: string, mayLackTests: boolean): ResolvedHandout;

  /** The patterns of the students' files, which leave out the tests. Undefined if none are written, and the layout is not MIT's. */
  studentGlobs(folder: string, written: readonly string[] | undefined): string[] | undefined;
}

export interface ResolvedHandout extends ResolvedConfig {
  folder: string;
  course: Course;
  originals: Original[];
  /** The files with hidden tests, relative to the folder. */
  hiddenFiles: string[];
  /** The tests that a run of all parts leaves out. */
  leftOut: ListedTest[];
}

/** A test function, before it has a part. */
export interface ListedTest extends Pick<Original, 'package' | 'name' | 'digest'> {
  /** Relative to the top of the handout. */
  file: string;
  /** Present if it does not run unless it is asked for, or not at all. */
  leftOut?: 'constraints' | 'library' | 'plugins';
}
