import type { LabsError } from '../base/errors.ts';
import type { HandoutReader, ListedTest } from '../runner/config/handout-reader.ts';
import type { LoadedConfig } from '../runner/config/load-config.ts';
import type { Config } from '../runner/config/schema.ts';
import type { LoadOptions, Places } from '../runner/submission/submission.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import type { MachineName, Original } from '../testkit/lab-test/original.ts';

type MachineConfig = Pick<Config, 'machine' | 'race'>;

/** The folders that courses hand out with tests of their own. They are all in one language, so no other has to implement this. */
export interface Handouts {
  /** MIT's handout that a folder is, contains as `src`, or is a part of; undefined if there is none. */
  findMit(folder: string): MitHandout | undefined;

  /** The top of the code to which a folder belongs. */
  topOf(folder: string): string;

  /** Tells whether a folder has tests, in a handout for which we have no ports at all. */
  lacksPorts(folder: string): boolean;

  /** The folders with tests in a folder that may be anything, such as somebody's home. */
  testedFolders(folder: string): string[];

  /** The same for the names of the tests. */
  glanceAtTests(folder: string): string[];

  /** The error for a folder whose packages with tests are not where `labs test` expects a lab. */
  unknownLayout(code: string, lacking: string, packages: readonly [string, ...string[]]): LabsError;

  /** Reads the tests that this computer's compiler would build for a machine. */
  readerFor(machineOf: (config: MachineConfig) => MachineName): HandoutReader;

  /** One sentence for each reason for which some tests are left out. @param planned the tests that run all the same. */
  describeLeftOut(tests: readonly ListedTest[], planned?: readonly Original[]): string[];

  /**
   * Builds the tests of a package with the handout's own code, and returns the first error if that code is merely incomplete.
   *
   * @throws LabsError if the staff's files have an error that no student's code could mend.
   */
  tryOut(handout: NonNullable<Places['handout']>, entry: LabEntry, options: LoadOptions): Promise<string | undefined>;

  readonly files: HandoutFiles;
  readonly machines: Machines;
}

/** The roles of a handout's files. Paths have slashes, and are relative to its top. */
export interface HandoutFiles extends Pick<HandoutReader, 'studentGlobs'> {
  /** The dot files that a test may read. */
  dotFilesOfTests(top: string): string[];

  /** The folder in which a copy of a handout brings its third-party modules to a computer without a network. */
  readonly modulesFolder: string;

  /** The files that the tests of some packages need in that folder, by their paths in there, and why any are missing. */
  modulesToCarry(top: string, packages: readonly string[]): Promise<CarriedModules>;
}

export interface CarriedModules {
  files: Map<string, Buffer>;
  complaints: string[];
}

/** The machines on which a handout's own tests run. */
export interface Machines {
  /**
   * The machine that the option names, or else `LABS_MACHINE`, or else the config, or else the native one where it exists.
   *
   * @throws LabsError for an unknown name.
   */
  wanted(asked?: string, config?: MachineConfig, needs?: MachineNeeds): MachineName;

  /** The same. @throws LabsError also for a machine that this computer lacks. */
  choose(asked?: string): MachineName;

  /** The reason why this computer has no native machine, as a clause; undefined if it has one. */
  whyNoNative(): string | undefined;

  /** The folder in which the native machine's programs are written and run. */
  folderForPrograms(): string;
}

export interface MachineNeeds {
  isSandboxed?: boolean;
  /** Is told what this Linux lacks, if only that rules out the native machine. */
  onLack?(lack: string): void;
}

/** A copy of MIT's handout, for whose labs we have ports. Paths are real and absolute, unless they are said to be relative. */
export interface MitHandout {
  /** The folder of the packages. */
  readonly root: string;
  /** The top of its module: the root, or the folder above. */
  readonly moduleFolder: string;

  /** The year of the course. */
  courseId(): string;

  /** The folder of a lab's package, relative to the root; undefined if the year does not have the lab. */
  folderOf(lab: string): string | undefined;

  /** The same for all labs of the year. */
  labFolders(): string[];

  /** Tells whether a lab's package is there. */
  contains(lab: string): boolean;

  /** The names of the tests in a lab's package. */
  testsOf(lab: string): string[];

  /** Undefined if our ports fit a lab's code. */
  misfitOf(lab: string): Misfit | undefined;

  /** The packages with tests that belong to no lab. */
  unknownPackages(): string[];

  /** The main programs of MapReduce that differ from MIT's. */
  unknownMains(): string[];

  /** Adds its own tests to the course, each with its ports. */
  withOwnTests(config: LoadedConfig, machine: MachineName): LoadedConfig;
}

/** The reason why our ports cannot call a lab's code as its own tester does. */
export interface Misfit {
  /** `raft1.Make has parameters that MIT’s lacks`. */
  text: string;
  /** True if the ports can run all the same, with zeros for the further parameters. */
  getsZeros: boolean;
}
