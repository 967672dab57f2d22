import { basename, join, relative } from 'node:path';
import type { LabsError } from '../../../base/errors.ts';
import type { GoTestTarget } from '../go-target.ts';
import { goList, type ModuleListing, SYSTEMS, type System } from './go-list.ts';
import { type Constraints, type GoPackage, packageOf, tagsFlag } from './go-package.ts';
import { compilesNatively } from './go-vet.ts';
import type { ProgramSource } from './test-programs.ts';

const LACKS_SYSTEM_CALL = /([^\s/\\]+):\d+:\d+: undefined: (?:syscall|unix|windows)\./g;

/**
 * The files from which a package's tests are built: those that `go test` takes on the user's system, except for the ones
 * that turn out not to compile to WebAssembly. Paths are absolute.
 */
export class ModuleFiles {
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
