import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join, normalize, posix, relative, sep } from 'node:path';
import { isLabsError, LabsError } from '../../../../base/errors.ts';
import { filesBelow } from '../../../../base/files-below.ts';
import { confinesNativeCode, type Sandbox } from '../../../../base/sandbox/sandbox.ts';
import type { BuildForm } from '../../../../runner/submission/build-form.ts';
import { digestOf } from '../../../../runner/submission/cache.ts';
import { type CachedBuild, codeDigest } from '../../../../runner/submission/cached-build.ts';
import { readSource } from '../../../../runner/submission/glomers/find-programs.ts';
import { orNothing } from '../../../../runner/submission/or-nothing.ts';
import type { Snapshot } from '../../../../runner/submission/snapshot.ts';
import { folderWith, localModules } from '../../glomers/go-module.ts';
import { dotFilesOfTests } from '../../handout/dot-files.ts';
import { heldFiles } from '../../handout/held-files.ts';
import { GoStackMap } from '../go-stack-map.ts';
import type { OriginalsTarget } from '../go-target.ts';
import { loadGo } from '../load-go.ts';
import { staffModules } from '../staff-modules.ts';
import { isData, realPathOf, type ShownModule } from './machine-files.ts';
import type { MachineName } from './machines.ts';
import { type FindProgram, type FoundProgram, namedPlugins, namedPrograms, testPrograms } from './test-programs.ts';

export interface OriginalsRequest extends Omit<BuildForm, 'isInstrumented'> {
  /** The hand-out with the student's files in it. It has to stay while tests run. */
  top: string;
  /** The package, relative to the top. */
  folder: string;
  /** Absent: `wasm`. */
  machine?: MachineName | undefined;
  isRace?: boolean | undefined;
  /** True to record statements and variables. */
  looks?: boolean | undefined;
  /** True to build the modules that can record them only when a run needs these: the tests will probably pass. */
  defersHooks?: boolean | undefined;
  /** Present if the files may be edited while tests run: the version that is built. */
  snapshot?: Snapshot | undefined;
  /** Absent: Go runs with the rights of this process. */
  sandbox?: Sandbox | undefined;
  /** The files against which the tests are guarded, relative to the top. */
  studentFiles?: readonly string[] | undefined;
  /** Those, and the student's files that are as in the handout. Tests may read them. */
  ownFiles?: readonly string[] | undefined;
  /** The top of the staff's own copy of the handout, if the student's files lie over one. */
  staffTop?: string | undefined;
  /** Gives the error that a failed build throws. It may build the same program in other copies of the handout. */
  judgeError?: ((error: LabsError, rebuild: (top: string) => Promise<unknown>) => Promise<LabsError>) | undefined;
  onWait?: ((reason: string) => void) | undefined;
}

/** A request whose paths are absolute, with the folder from which imports count. */
type Located = OriginalsRequest & {
  root: string;
  modules: Record<string, string>;
  plainRoot?: string;
  traced?: readonly string[];
};

/** The module's folder on the simulated machine. With its real name, a token would depend on where the code lies. */
const MODULE_NAME = 'src';
/** A larger file is known by its size and time. */
const READ_BYTES_MAX = 10_000_000;
/** Codes of the errors that `go test` may not have, with a network or a C compiler. */
const LACKS = ['missing-module', 'refused-file'];

/** The compiled tests of one package of a hand-out, for a verdict. */
export class Originals {
  readonly root: string;
  readonly codePath: string;
  readonly inputs: readonly string[];
  readonly module: ShownModule;
  /** The package's folder on the simulated machine. */
  readonly folder: string;
  readonly isRace: boolean;
  readonly machine: MachineName;
  /** The test functions that Go has built into the binary; absent where the machine cannot tell. */
  readonly listedTests?: readonly string[] | undefined;
  readonly #findProgram: FindProgram;
  readonly #studentFiles: readonly string[];
  readonly #request: Located;
  /** The programs that were built with the tests, by their paths. */
  readonly #found = new Map<string, FoundProgram>();
  #digest: string | undefined;
  #inCopy: Promise<Originals> | undefined;
  #withHooks: Promise<Originals> | undefined;
  #traced: Promise<Originals | undefined> | undefined;
  /** By the path of their module. */
  readonly #plain = new Map<string, Promise<Originals>>();

  private constructor(request: Located, built: CachedBuild) {
    const { root, folder, isRace = false, studentFiles = [], machine = 'wasm' } = request;
    this.root = root;
    this.codePath = built.codePath;
    this.inputs = built.inputs;
    this.machine = machine;
    this.listedTests = machine === 'native' ? built.tests : undefined;
    // In a student's own copy of the handout, nothing is hidden.
    const sources = request.ownFiles?.map((path) => join(request.top, path)) ?? request.studentFiles ?? built.inputs;
    const dotFiles = dotFilesOfTests(request.staffTop ?? request.top).map((path) =>
      relative(root, join(request.top, path)),
    );
    this.module = {
      root,
      name: MODULE_NAME,
      isOnlyData: true,
      isShared: request.staffTop !== undefined,
      dotFiles,
      ...(machine === 'native' && { sources }),
    };
    this.folder = posix.join('/', MODULE_NAME, relative(root, folder).replaceAll(sep, '/'));
    this.isRace = isRace;
    this.#findProgram = testPrograms(root, machine, ({ path, binary }) => load(request, path, binary));
    this.#studentFiles = studentFiles;
    this.#request = request;
  }

  /**
   * Builds the tests, and the programs that they name. A program with a computed name is built when a test starts it.
   *
   * @throws LabsError, of which `costsPoints` tells whether it costs points.
   */
  static async build(request: OriginalsRequest): Promise<Originals> {
    if (request.machine === 'native' && request.sandbox !== undefined && !confinesNativeCode(request.sandbox)) {
      throw new LabsError('no-machine', 'without bubblewrap, a native test could read and change all of your files', {
        hint: '`labs doctor` says how to complete the sandbox; --machine wasm runs the tests in WebAssembly',
      });
    }
    // The steps of a run with added prints have to be those of its first record.
    const isTraced = request.machine === 'native' && request.probed && request.looks && !request.sandbox;
    return Originals.#build(isTraced ? withTrace(locate(request)) : locate(request));
  }

  static async #build(located: Located): Promise<Originals> {
    const originals = new Originals(located, await load(located, located.folder, 'tests'));
    // The error of a program concerns only the tests that start it, and they get it again.
    for (const path of namedPrograms(located.folder, originals.inputs)) {
      const found = await originals.#findProgram(path).catch(() => undefined);
      if (found !== undefined) originals.#found.set(path, found);
    }
    // Later, the files may no longer be those that were built.
    if (located.snapshot !== undefined) originals.#digest = originals.#readDigest();
    return originals;
  }

  /** Does work that reads the sources again, on the version that was built. */
  #inSameVersion<Result>(work: (originals: Originals) => Promise<Result>): Promise<Result> {
    const { snapshot, top, folder, ...request } = this.#request;
    if (snapshot === undefined) return work(this);
    // The programs that were built during a save may be of either version.
    if (this.#inCopy !== undefined) return this.#inCopy.then(work);
    return snapshot.use(
      () => work(this),
      async ({ there }) => {
        this.#inCopy ??= Originals.#build(locate({ ...request, top: there(top), folder: relative(top, folder) }));
        return work(await this.#inCopy);
      },
    );
  }

  /** The same tests with the hooks that were deferred. */
  async withHooks(): Promise<Originals> {
    if (!lacksHooks(this.#request)) return this;
    this.#withHooks ??= this.#inSameVersion((each) => Originals.#build({ ...each.#request, defersHooks: false }));
    return this.#withHooks;
  }

  /** Reads something from the module's folder, as it was at the time of the build. */
  async readModule<Result>(read: (root: string) => Result): Promise<Result> {
    const { snapshot } = this.#request;
    const inFolder = async () => read(this.root);
    return snapshot?.use(inFolder, async ({ there }) => read(there(this.root))) ?? inFolder();
  }

  /** False if a test that reads files may have seen others than those of {@link digest}. */
  hasSameFiles(): boolean {
    return this.#request.snapshot?.isUntouched() ?? true;
  }

  /** The same native tests, which record the statements of the student's files. Undefined if they do not build. */
  traced(): Promise<Originals | undefined> {
    if (this.isTraced) return Promise.resolve(this);
    this.#traced ??= this.#inSameVersion((each) => Originals.#build(withTrace(each.#request))).catch((error) => {
      if (!(error instanceof LabsError)) throw error;
      return undefined;
    });
    return this.#traced;
  }

  /** The same tests as plain Go, for the real clock. @param plainRoot the path at which they are going to find their module. */
  asPlain(plainRoot: string): Promise<Originals> {
    const plain =
      this.#plain.get(plainRoot) ??
      this.#inSameVersion(async (each) => {
        const request = { ...each.#request, plainRoot, probed: undefined, judgeError: undefined };
        return new Originals(request, await load(request, request.folder, 'tests'));
      });
    this.#plain.set(plainRoot, plain);
    // A fault of this machine may pass.
    plain.catch(() => this.#plain.delete(plainRoot));
    return plain;
  }

  /** Builds the programs and plugins that the tests name. Returns the paths of those that build, on the simulated machine. */
  buildNamed(): Promise<string[]> {
    return this.#inSameVersion((each) => each.#buildNamed());
  }

  async #buildNamed(): Promise<string[]> {
    const { folder } = this.#request;
    const built: string[] = [];
    for (const path of [...namedPrograms(folder, this.inputs), ...namedPlugins(folder, this.inputs)]) {
      if (await this.#findProgram(path).catch(() => undefined))
        built.push(posix.join('/', MODULE_NAME, relative(this.root, path)));
    }
    return built;
  }

  /** The paths of the student's files, if the staff have named them. */
  get ownFiles(): string[] | undefined {
    return this.#request.ownFiles?.map((path) => join(this.#request.top, path));
  }

  get isTraced(): boolean {
    return this.#request.traced !== undefined;
  }

  /** A digest of all that a run can depend on: the tests, their programs, the sources, and the data. */
  get digest(): string {
    this.#digest ??= this.#readDigest();
    return this.#digest;
  }

  #readDigest(): string {
    const data = filesBelow(this.root).flatMap((path) =>
      isData(normalize(path), this.module) ? join(this.root, path) : [],
    );
    const state = this.#stateOf([...this.inputs, ...data]);
    return digestOf(
      codeDigest(this.codePath),
      ...[...this.#found.values()].map((found) => ('codePath' in found ? codeDigest(found.codePath) : '')),
      state,
      String(lacksHooks(this.#request)),
      ...(this.#request.ownFiles ?? []),
    );
  }

  #stateOf(paths: readonly string[]): string {
    const states = paths.map((path) => {
      const { size = Number.POSITIVE_INFINITY, mtimeMs } = statSync(path, { throwIfNoEntry: false }) ?? {};
      return digestOf(
        relative(this.root, path),
        size > READ_BYTES_MAX ? `${size} ${mtimeMs}` : (orNothing(() => readFileSync(path)) ?? ''),
      );
    });
    return states.join();
  }

  stackMap(showFrom: string): GoStackMap {
    return new GoStackMap(this.root, showFrom, this.inputs);
  }

  isStudents(frame: string): boolean {
    return this.#studentFiles.includes(this.stackMap(this.root).mapStack(frame).places[0]?.file ?? '');
  }

  /** @param path on the simulated machine. */
  async findProgram(path: string): Promise<FoundProgram> {
    const found = this.#found.get(realPathOf(this.module, path) ?? '');
    return found ?? this.#inSameVersion((each) => each.#findProgram(realPathOf(each.module, path)));
  }
}

function withTrace(request: Located): Located {
  const own = request.ownFiles?.map((path) => join(request.top, path));
  return { ...request, traced: heldFiles(request.root, own), judgeError: undefined };
}

function lacksHooks({ looks, defersHooks, isRace, probed, machine }: OriginalsRequest): boolean {
  return machine !== 'native' && looks === true && defersHooks === true && !isRace && probed === undefined;
}

function locate(request: OriginalsRequest): Located {
  const top = realpathSync.native(request.top);
  const folder = join(top, request.folder);
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new LabsError('build-error', `there is no package '${request.folder}'`, { hint: 'copy it from the handout' });
  // What lies above code that was handed in is somebody else's.
  const limit = request.sandbox || request.studentFiles ? top : undefined;
  const names = relative(top, folder).split(sep);
  const root = folderWith('go.mod', folder, limit) ?? join(top, ...names.slice(0, names.lastIndexOf('src') + 1));
  const studentFiles = request.studentFiles?.map((path) => join(top, path));
  return { ...request, top, folder, root, studentFiles, modules: localModules(root, limit) };
}

async function load(request: Located, source: string, binary: OriginalsTarget['binary']): Promise<CachedBuild> {
  try {
    return await compile(request, source, binary);
  } catch (error) {
    if (!(error instanceof LabsError) || request.judgeError === undefined) throw error;
    // Nothing of such a build runs, so it needs no guards.
    const plain = { studentFiles: [], looks: false, probed: undefined, isAnew: false };
    throw await request.judgeError(error, (top) =>
      compile(
        locate({ ...request, ...plain, top, folder: relative(request.top, request.folder) }),
        join(top, relative(request.top, source)),
        binary,
      ),
    );
  }
}

async function compile(request: Located, source: string, binary: OriginalsTarget['binary']): Promise<CachedBuild> {
  const { root, modules, sandbox, studentFiles, onWait, isRace = false, isAnew, looks = false } = request;
  const main = relative(root, source) || '.';
  const staff = await modulesOfStaff(request);
  const target: OriginalsTarget = {
    kind: 'originals',
    root,
    moduleFolder: root,
    localModules: modules,
    main,
    binary,
    machine: request.machine ?? 'wasm',
    isRace,
    ...(request.plainRoot !== undefined && { plainRoot: request.plainRoot, skipsVet: true }),
    ...(request.traced && { traced: request.traced, skipsVet: true }),
    studentFiles,
    ...(staff && { staff }),
  };
  try {
    return await loadGo(target, `${request.traced ? 'traced' : 'originals'} ${binary} ${main}`, sandbox, onWait, {
      isInstrumented: isRace || (looks && !lacksHooks(request)),
      askWorker: request.askWorker,
      isAnew,
      probed: request.probed,
    });
  } catch (error) {
    if (!isLabsError(error, ...LACKS)) throw error;
    const complaint = error.code === 'missing-module' ? staff?.complaint : undefined;
    const message = complaint ? `${error.message}\n\nThe download has failed:\n${complaint}` : error.message;
    const hint = lackHint(error, request);
    throw new LabsError('not-simulated', message, { hint, places: error.places, cause: error });
  }
}

async function modulesOfStaff({ top, staffTop, root, modules, onWait }: Located): Promise<OriginalsTarget['staff']> {
  if (staffTop === undefined) return undefined;
  const staff = await staffModules(staffTop, relative(top, root), onWait);
  const isStaffs = (folder: string) =>
    readSource(join(folder, 'go.mod')) === readSource(join(staffTop, relative(top, folder), 'go.mod'));
  return staff && { ...staff, hasStudentsGoMod: ![root, ...Object.values(modules)].every(isStaffs) };
}

function lackHint({ code, hint = '' }: LabsError, { staffTop }: Located): string {
  if (code !== 'missing-module') return 'labs compiles only Go';
  return staffTop === undefined ? hint : 'code can import only the modules that the handout’s go.mod requires';
}
