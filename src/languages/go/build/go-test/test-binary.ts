import { basename, join, posix, relative, sep } from 'node:path';
import { EXIT, isLabsError, LabsError } from '../../../../base/errors.ts';
import { remembered } from '../../../../base/remembered.ts';
import type { CachedBuild } from '../../../../runner/submission/cached-build.ts';
import { ownVariables } from '../../../../runner/submission/own-variables.ts';
import type { GoTestTarget } from '../go-target.ts';
import { loadGo } from '../load-go.ts';
import { NATIVE_ROOT } from '../native/native-build.ts';
import { goList, type ModuleListing, SYSTEMS, type System } from './go-list.ts';
import { type Constraints, type GoPackage, packageOf, tagsFlag } from './go-package.ts';
import { compilesNatively } from './go-vet.ts';
import { realPathOf, type ShownModule } from './machine-files.ts';
import { TESTER_SETTINGS } from './test-arguments.ts';
import { type FindProgram, type FoundProgram, type ProgramSource, testPrograms, textOf } from './test-programs.ts';

const LACKS_SYSTEM_CALL = /([^\s/\\]+):\d+:\d+: undefined: (?:syscall|unix|windows)\./g;

/**
 * The files from which a package's tests are built: those that `go test` takes on the user's system, except for the ones
 * that turn out not to compile to WebAssembly. Paths are absolute.
 */
class ModuleFiles {
  tests: readonly string[];
  readonly leftOut: string[] = [];
  readonly #package: GoPackage;
  readonly #constraints: Constraints;
  readonly #modules: Readonly<Record<string, string>>;
  readonly #ofOtherModules: readonly string[];
  #listed: ModuleListing;

  constructor(goPackage: GoPackage, constraints: Constraints) {
    const { root, folder, testFiles } = goPackage;
    this.#package = goPackage;
    this.#constraints = constraints;
    this.tests = testFiles.map((name) => join(folder, name));
    this.#listed = this.#list(constraints.machine === 'native' ? 'native' : 'own');
    this.#modules = goPackage.modulesOf(root).local;
    // The compiler chooses the files of other modules itself.
    this.#ofOtherModules = Object.values(this.#modules).flatMap((top) => {
      const { sources, others } = goPackage.listModule(top, `-tags=${constraints.tags}`, 'wasm');
      return [...sources, ...others];
    });
  }

  /**
   * The tests, in the form in which the compiler takes them.
   *
   * @param program one to build instead.
   */
  asTarget(program?: ProgramSource): GoTestTarget {
    const { root, folder } = this.#package;
    const { sources, others } = this.#listed;
    return {
      kind: 'go-test',
      root,
      moduleFolder: root,
      localModules: this.#modules,
      ...(this.#package.modulesOf(root).ignoresVendor && { ignoresVendor: true }),
      main: relative(root, program?.path ?? folder) || '.',
      binary: program?.binary ?? 'tests',
      machine: this.#constraints.machine ?? 'wasm',
      isRace: this.#constraints.isRace,
      files: {
        tags: this.#constraints.tags,
        chosen: [...sources, ...(program === undefined ? this.tests : [])],
        others: [...others, ...this.#ofOtherModules],
      },
    };
  }

  /** Gives up files of the user's system after a build has failed. Returns false if none could be the reason. */
  async leaveOutAfter(error: LabsError): Promise<boolean> {
    if (this.#constraints.machine === 'native') return false;
    return this.#leaveOutTests(error) || this.#takeFilesForWebAssembly(error);
  }

  #leaveOutTests({ message }: LabsError): boolean {
    const lacking = [...message.matchAll(LACKS_SYSTEM_CALL)].map(([, name]) => name);
    if (lacking.length === 0) return false;
    const { root, folder } = this.#package;
    const [listed = {}] = goList(root, ['-find', tagsFlag(this.#constraints), folder], SYSTEMS.wasm);
    const portable = packageOf(root, listed).testFiles;
    const kept = this.tests.filter((path) => portable.includes(basename(path)) || !lacking.includes(basename(path)));
    if (kept.length === 0 || kept.length === this.tests.length) return false;
    this.leftOut.push(...this.tests.filter((path) => !kept.includes(path)));
    this.tests = kept;
    return true;
  }

  async #takeFilesForWebAssembly({ code }: LabsError): Promise<boolean> {
    const listed = this.#list('wasm');
    const lost = this.#listed.sources.filter((path) => !listed.sources.includes(path));
    if (lost.length === 0) return false;
    if (code === 'build-error') {
      // An error that the user's system has, too, is the user's to fix.
      const compiles = await compilesNatively(this.#package, this.#constraints);
      if (!(compiles ?? lost.some((path) => this.#listed.ofSystem.includes(path)))) return false;
    }
    this.leftOut.push(...lost);
    this.#listed = listed;
    return true;
  }

  #list(system: System): ModuleListing {
    return this.#package.listModule(this.#package.root, tagsFlag(this.#constraints), system);
  }
}

export interface BuildOptions extends Constraints {
  /** Hears of work that takes long, before it begins. */
  onWait(reason: string): void;
  plainRoot?: string;
  /** True if the usual analyzers of `go vet` are not wanted. */
  skipsVet?: boolean;
}

/** The compiled tests of a package, and the programs that they may start. */
export class TestBinary {
  readonly codePath: string;
  /** True if the build has shown that the usual analyzers of `go vet` find nothing. */
  readonly isVetted: boolean;
  /** The files that went into the build. */
  readonly inputs: readonly string[];
  readonly module: ShownModule;
  /** The package's folder on the machine, whose top is the folder above the module. */
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  /** The paths of the test files that were compiled. */
  readonly testFiles: readonly string[];
  /** The files that are only for the user's system, and do not compile here; relative to the package. */
  readonly leftOut: readonly string[];
  /** The same tests as plain Go, for the real clock. They find their module at the given path. */
  readonly asPlain: (root: string) => Promise<TestBinary>;
  readonly #findProgram: FindProgram;

  private constructor(goPackage: GoPackage, files: ModuleFiles, built: CachedBuild, options: BuildOptions) {
    const { root, folder } = goPackage;
    this.asPlain = remembered((plainRoot: string) => TestBinary.build(goPackage, { ...options, plainRoot }));
    this.leftOut = files.leftOut.map((path) => relative(folder, path));
    this.testFiles = files.tests;
    this.codePath = built.codePath;
    this.isVetted = built.isVetted && files.leftOut.length === 0;
    this.inputs = built.inputs;
    const { machine = 'wasm' } = options;
    this.module = { root, name: basename(machine === 'native' ? NATIVE_ROOT : root), isOnlyData: false };
    this.folder = posix.join('/', this.module.name, relative(root, folder).replaceAll(sep, '/'));
    this.env = environmentOf(built.inputs);
    this.#findProgram = testPrograms(root, machine, (source) => load(files.asTarget(source), options));
  }

  /** @throws LabsError with the exit code of a failure if the code does not compile. */
  static async build(goPackage: GoPackage, options: BuildOptions): Promise<TestBinary> {
    const files = new ModuleFiles(goPackage, options);
    for (;;) {
      try {
        return new TestBinary(goPackage, files, await load(files.asTarget(), options), options);
      } catch (error) {
        if (!(error instanceof LabsError && (await files.leaveOutAfter(error)))) throw error;
      }
    }
  }

  /** @param path on the simulated machine. */
  findProgram(path: string): Promise<FoundProgram> {
    return this.#findProgram(realPathOf(this.module, path));
  }
}

async function load(target: GoTestTarget, options: BuildOptions): Promise<CachedBuild> {
  const { onWait, isRace, plainRoot, skipsVet } = options;
  try {
    return await loadGo({ ...target, plainRoot, skipsVet }, `go-test ${JSON.stringify(target)}`, undefined, onWait, {
      isInstrumented: isRace,
    });
  } catch (error) {
    if (!isLabsError(error, 'build-error')) throw error;
    throw new LabsError(error.code, error.message, {
      hint:
        target.machine === 'native'
          ? 'fix the first error'
          : 'fix the first error. If `go vet` finds none, the code needs something that the simulated machine lacks: see docs/guide/go-test.md',
      exitCode: EXIT.failed,
    });
  }
}

function environmentOf(inputs: readonly string[]): Record<string, string> {
  const sources = inputs.map((path) => ({ path, text: textOf(path) }));
  const hasHome = sources.some(({ text }) => text.includes('"HOME"'));
  return { ...ownVariables(sources), ...(hasHome && { HOME: '/var/tmp' }), ...TESTER_SETTINGS };
}
