import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  opendirSync,
  readdirSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, isAbsolute, join, posix } from 'node:path';
import { realPath } from '../../../base/paths.ts';
import type { RunUser } from '../../../base/sandbox/run-user.ts';
import type { Mount, Sandbox } from '../../../base/sandbox/sandbox.ts';
import { temporaryFolder } from '../../../base/temporary-folder.ts';
import { readCached } from '../../../runner/submission/cache.ts';
import { isData, type ShownModule } from '../build/go-test/machine-files.ts';
import { NATIVE_ROOT } from '../build/native/native-build.ts';
import { findToolchain, folderForPrograms } from '../build/toolchain.ts';
import { type BinaryRun, CAPACITY } from '../go-test/messages.ts';
import { SYSTEM_FILES } from './system-files.ts';

/** The folders that each run gets afresh. */
const WRITABLE = ['src', 'tmp', 'var/tmp'];
/** Trusted code gets links to these in place of copies. */
const BULKY = ['.git', 'node_modules'];
const BLOCK_BYTES = 512;

let parent: string | undefined;

/** The folder that the runs of one test binary use, one after the other. It does not outlive this process. */
export class RunFolder {
  readonly path: string;
  /** The folder that a run sees as `/`. In a sandbox it may write anywhere in there. */
  readonly root: string;
  /** These two tell one build from another. Equal test binaries may have different programs. */
  readonly codePath: string;
  readonly module: ShownModule;
  /** The path of the test binary within the folder. */
  readonly binary: string;
  /** The path at which a run finds its module. Only the simulation and the sandbox can show it in another place. */
  readonly moduleRoot: string;
  /** False until a run has needed the module's files. They have not been copied then, and a run stops when it needs them. */
  hasFiles: boolean;
  readonly #isSandboxed: boolean;
  /** True if runs use the module itself, as `go test` does, and no copy. */
  readonly #isInPlace: boolean;
  readonly #written: readonly string[];

  constructor(run: BinaryRun, sandbox: Sandbox | undefined) {
    const isSandboxed = sandbox !== undefined;
    const isMounted = sandbox?.hasBubblewrap === true;
    const { codePath, module, folder, hasRealClock = false } = run;
    parent ??= realPath(temporaryFolder('labs-run-', folderForPrograms(findToolchain())));
    this.path = mkdtempSync(`${parent}/`);
    this.root = isMounted ? join(this.path, 'root') : this.path;
    const hasRealPaths = hasRealClock && !isMounted;
    const copy = join(this.root, 'src');
    this.#isInPlace = hasRealClock && !isSandboxed && !module.isShared;
    this.moduleRoot = this.#isInPlace ? module.root : hasRealPaths ? copy : NATIVE_ROOT;
    // The link tells the runtime which programs are the module's.
    if (this.#isInPlace) symlinkSync(module.root, copy);
    this.#written = isSandboxed ? [this.root] : WRITABLE.map((name) => join(this.root, name));
    this.hasFiles = hasRealClock;
    this.codePath = codePath;
    this.module = module;
    this.binary = `/programs/${posix.basename(folder)}.test`;
    this.#isSandboxed = isSandboxed;
    mkdirSync(join(this.path, 'programs'));
    for (const [name, text] of Object.entries(SYSTEM_FILES)) writeFileSync(join(this.path, name), text);
  }

  get mounts(): Mount[] {
    return [
      { path: join(this.path, 'programs'), at: '/programs', as: 'readable' },
      ...Object.keys(SYSTEM_FILES).map(
        (name): Mount => ({ path: join(this.path, name), at: `/etc/${name}`, as: 'readable' }),
      ),
    ];
  }

  addTests(codePath: string): void {
    this.addProgram(posix.basename(this.binary), codePath);
  }

  /** @param codePath undefined if the module has no source for this path (`src/languages/go/release/guest/native/syscall`). */
  addProgram(path: string, codePath: string | undefined): void {
    const file = join(this.path, 'programs', path.replaceAll('/', '+'));
    // A binary has the strings of hidden tests. Only a plugin has to be readable.
    const mode = this.#isSandboxed && !path.endsWith('.so') ? 0o111 : 0o555;
    if (existsSync(file)) return;
    writeFileSync(file, codePath === undefined ? '' : readCached(codePath), { mode });
    // The umask may have taken the rights of other users.
    chmodSync(file, mode);
  }

  /** Removes what the last run has left, and makes the folders of the next. */
  prepare(run: BinaryRun): void {
    if (this.#isInPlace) return;
    if (this.#written.some(existsSync)) remove(this.#written, this.#isSandboxed);
    this.#fill(run);
  }

  /** Does the same for a run as another user, who can then change everything in the folder except the programs. */
  prepareFor({ ids: { uid, gid } }: RunUser, run: BinaryRun): void {
    const programs = join(this.path, 'programs');
    const others = () =>
      readdirSync(this.path)
        .map((name) => join(this.path, name))
        .filter((path) => path !== programs);
    remove(others(), true);
    this.#fill(run);
    execFileSync('chown', ['-hR', `${uid}:${gid}`, ...others()]);
    for (const path of [dirname(this.path), programs]) chmodSync(path, 0o711);
    chownSync(this.path, 0, gid);
    // With the sticky bit, users can remove or rename only their own files.
    chmodSync(this.path, 0o1770);
  }

  /** Shuts out the user of the last run, whose id may serve another test next. */
  lock(): void {
    chmodSync(this.path, 0o700);
  }

  #fill({ module, folder }: BinaryRun): void {
    for (const name of WRITABLE) mkdirSync(join(this.root, name), { recursive: true });
    if (this.hasFiles) copyModule(module, '', join(this.root, 'src'));
    mkdirSync(join(this.root, folder), { recursive: true });
  }

  /** Tells whether a run has written more than any test needs. It may change its files meanwhile. */
  isOverfull(): boolean {
    let bytes = 0;
    const paths = [...this.#written];
    for (const path of paths) {
      try {
        const stats = lstatSync(path);
        bytes += stats.blocks * BLOCK_BYTES;
        if (stats.isDirectory()) addEntries(paths, path);
      } catch {
        // It has been removed.
      }
      if (bytes > CAPACITY.bytes || paths.length > CAPACITY.names) return true;
    }
    return false;
  }

  close(): void {
    remove([this.path], this.#isSandboxed);
  }
}

function addEntries(paths: string[], path: string): void {
  const folder = opendirSync(path);
  try {
    for (let entry = folder.readSync(); entry !== null && paths.length <= CAPACITY.names; entry = folder.readSync())
      paths.push(join(path, entry.name));
  } finally {
    folder.closeSync();
  }
}

function copyModule(module: ShownModule, way: string, to: string): void {
  const { root, isOnlyData, sources = [] } = module;
  for (const entry of readdirSync(join(root, way), { withFileTypes: true })) {
    const path = join(way, entry.name);
    const [from, copy] = [join(root, path), join(to, path)];
    // The folder for temporary files may be in the module.
    if (from === parent || (isOnlyData && !isData(path, module) && !sources.includes(from))) continue;
    try {
      if (entry.isFile()) copyFileSync(from, copy, constants.COPYFILE_FICLONE);
      else if (entry.isDirectory() && !BULKY.includes(entry.name)) {
        mkdirSync(copy);
        copyModule(module, path, to);
      } else if (!isOnlyData) symlinkSync(entry.isSymbolicLink() ? targetInCopy(root, path) : from, copy);
    } catch (error) {
      // A test could not read such a file either.
      if (!['EACCES', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}

/** A relative link within the module stays as it is. Any other leads to the user's own link. */
function targetInCopy(root: string, path: string): string {
  const target = readlinkSync(join(root, path));
  const leadsOut = isAbsolute(target) || join(dirname(path), target).split('/')[0] === '..';
  return leadsOut ? join(root, path) : target;
}

/** @param isHostile true if a dying process may still swap a folder for a link. `rm` follows none, and Node might. */
function remove(paths: readonly string[], isHostile: boolean): void {
  const rm = () => execFileSync('rm', ['-rf', ...paths], { stdio: 'ignore' });
  try {
    if (isHostile) rm();
    else for (const path of paths) rmSync(path, { recursive: true, force: true });
  } catch {
    // A run may have locked its folders, or nested them deeper than a path can be long.
    spawnSync('chmod', ['-R', 'u+rwx', ...paths]);
    rm();
  }
}
