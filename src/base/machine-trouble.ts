import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, relative, resolve } from 'node:path';
import { cacheHome } from './cache-home.ts';
import { childEnvironment } from './child-environment.ts';
import { EXIT, LabsError } from './errors.ts';
import { orElse } from './or-else.ts';
import { isOutside } from './paths.ts';

/** The message of a shortage and its remedy, as they cross to another process. */
export interface Trouble {
  message: string;
  hint: string;
  exitCode: number;
}

/** A disk with less free space may have been the one that a write has filled. */
const NEARLY_FULL_BYTES = 100_000_000;

const PROBED_PROCESSES = 24;

/** V8 gives its failed allocations no code. */
const FAILED_ALLOCATION = /allocation failed|could not allocate memory|cannot allocate wasm memory|out of memory/i;

/** The words of Node, V8, Go and the C library → the code of the system's error. A full heap is not among them. */
const LAST_WORDS: readonly (readonly [RegExp, string])[] = [
  [/no space left on device|\bENOSPC\b/i, 'ENOSPC'],
  [/disk quota exceeded|\bEDQUOT\b/i, 'EDQUOT'],
  [/file too large|\bEFBIG\b/i, 'EFBIG'],
  [/too many open files|\bE[MN]FILE\b/i, 'EMFILE'],
  [/Fatal process (OOM|out of memory)|process out of memory|bad_alloc|cannot allocate memory|\bENOMEM\b/i, 'ENOMEM'],
  [/thread_create|create new OS thread|resource temporarily unavailable|\bEAGAIN\b/i, 'EAGAIN'],
];

/** A shortage of this machine. It is the fault of neither the submission nor labs, and costs no points. */
export class MachineTrouble extends LabsError {
  declare readonly hint: string;

  constructor({ message, hint, exitCode }: Trouble, cause?: unknown) {
    super('machine-exhausted', message, { hint, exitCode, cause });
  }

  toJSON(): Trouble {
    return { message: this.message, hint: this.hint, exitCode: this.exitCode };
  }
}

/**
 * Translates an error that a shortage of this machine has caused, also if it is only the cause of the given one.
 *
 * @returns undefined for any other error.
 */
export function machineTrouble(error: unknown): MachineTrouble | undefined {
  if (error instanceof MachineTrouble) return error;
  if (!(error instanceof Error)) return undefined;
  const trouble = troubleOf(error);
  return trouble === undefined ? machineTrouble(error.cause) : new MachineTrouble(trouble, error);
}

/** The error for a file of labs itself that cannot be loaded. */
export function brokenInstallation(reason: string): MachineTrouble {
  return new MachineTrouble(
    ofResources(
      `labs cannot load its own files: ${reason}`,
      'install labs again, or run `npm run build` in a clone; with Yarn, first set `nodeLinker: node-modules` in .yarnrc.yml',
    ),
  );
}

/** The error for a process of ours that somebody has ended, such as an administrator or the kernel. */
export function killedFromOutside(signal: string): MachineTrouble {
  return new MachineTrouble(
    ofResources(
      `a signal from outside (${signal}) has ended a process of labs`,
      'repeat the command; if it happens again, the machine may lack memory, so use fewer --jobs',
    ),
  );
}

/** Which memory a program lacked when it aborted. V8 tells that only in words, and has one signal for every fatal error. */
export function lackedMemory(lastWords: string): 'heap' | 'machine' | undefined {
  if (/heap limit|heap out of memory/i.test(lastWords)) return 'heap';
  return /out of memory|bad_alloc|cannot allocate memory/i.test(lastWords) ? 'machine' : undefined;
}

/** Translates what a program has said when it failed. No submission may have written the text. */
export function troubleIn(lastWords: string): MachineTrouble | undefined {
  const code = LAST_WORDS.find(([pattern]) => pattern.test(lastWords))?.[1];
  // The go command calls its folder for temporary files $WORK.
  const path = lastWords.includes('$WORK') ? tmpdir() : / (\/[^\s:]+): /.exec(lastWords)?.[1];
  return code === undefined ? undefined : machineTrouble(Object.assign(new Error(), { code, path, syscall: 'spawn' }));
}

/**
 * The trouble that may be behind any crash or lack of memory while `ulimit -v` is set: programs then fail at any allocation,
 * often without a word. Undefined if there is no such limit, or /proc does not tell.
 */
export function scarceAddresses(): Trouble | undefined {
  const limits = orElse(() => readFileSync('/proc/self/limits', 'utf8'), '');
  const bytes = /^Max address space +(\d+)/m.exec(limits)?.[1];
  if (bytes === undefined) return undefined;
  return ofResources(
    `labs is short of memory: \`ulimit -v\` limits its address space to ${(Number(bytes) / 1e9).toFixed(1)} GB`,
    'lift the limit with `ulimit -v unlimited`: Node reserves far more addresses than it uses, 10 GB for each server in Go',
  );
}

export function isFailedAllocation(error: unknown): boolean {
  return error instanceof RangeError && FAILED_ALLOCATION.test(String(error));
}

/** The shortage that may be behind a crash without last words; undefined if the machine has enough addresses and processes. */
export function scarcity(): Trouble | undefined {
  return scarceAddresses() ?? (lacksProcesses() ? ofProcesses() : undefined);
}

/** Tries to start as many processes as Node and a compiler have threads. Any of several limits may stand in the way. */
export function lacksProcesses(): boolean {
  const pipeline = Array(PROBED_PROCESSES).fill('sleep 0.1').join(' | ');
  const { error, stderr } = spawnSync('sh', ['-c', pipeline], { encoding: 'utf8', env: childEnvironment() });
  return error === undefined ? /fork/i.test(stderr) : (error as NodeJS.ErrnoException).code === 'EAGAIN';
}

function troubleOf(error: NodeJS.ErrnoException & { dest?: string }): Trouble | undefined {
  const { code, syscall } = error;
  // A copy has two paths.
  const path = error.dest ?? error.path;
  switch (code) {
    case 'ENOSPC':
      if (syscall !== 'watch') return ofDisk('the disk is full', path);
      return ofResources('this machine cannot watch any more files', 'raise fs.inotify.max_user_watches with sysctl');
    case 'EDQUOT':
      return ofDisk('your quota on the disk is used up', path);
    case 'EFBIG':
      return ofDisk('a file is larger than this machine allows', path, 'raise the limit with `ulimit -f unlimited`');
    case 'ENOENT':
    case 'ENOTDIR':
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return path !== undefined && isTemporary(String(path)) ? ofTemporaryFolder() : undefined;
    case 'EMFILE':
    case 'ENFILE':
      return ofResources('too many files are open', 'raise the limit with `ulimit -n`, or use fewer --jobs');
    case 'EAGAIN':
      return syscall?.startsWith('spawn') ? ofProcesses() : undefined;
    case 'ERR_WORKER_INIT_FAILED':
      return troubleIn(String(error))?.toJSON() ?? ofProcesses();
    case 'ENOMEM':
    case 'ERR_MEMORY_ALLOCATION_FAILED':
    case 'ERR_WORKER_OUT_OF_MEMORY':
      return ofMemory();
    default:
      return isFailedAllocation(error) ? ofMemory() : undefined;
  }
}

function ofResources(message: string, hint: string): Trouble {
  return { message, hint, exitCode: EXIT.harness };
}

function ofProcesses(): Trouble {
  // The stack of a thread needs addresses.
  const limits = scarceAddresses() === undefined ? 'limit with `ulimit -u`' : 'limits with `ulimit -u` and `ulimit -v`';
  return ofResources(
    'this machine cannot start another process or thread',
    `use fewer --jobs, end other programs, or raise the ${limits}`,
  );
}

function ofMemory(): Trouble {
  const hint = 'use fewer --jobs, end other programs, or use a larger machine';
  return scarceAddresses() ?? ofResources('this machine is out of memory', hint);
}

function ofDisk(reason: string, path: string | undefined, remedy?: string): Trouble {
  const folder = path === undefined ? fullestFolder() : folderOf(String(path));
  const alternative =
    folder === undefined || !isOutside(cacheHome(), folder)
      ? ' (`labs cache --clear` empties the cache)'
      : isTemporary(folder)
        ? ', or set TMPDIR to a folder on another disk'
        : '';
  return {
    message: `cannot write ${folder === undefined ? 'a file' : `to ${folder}`}: ${reason}`,
    hint: `${remedy ?? `free some space${alternative}`}, and repeat the command`,
    exitCode: EXIT.usage,
  };
}

function ofTemporaryFolder(): Trouble | undefined {
  const folder = tmpdir();
  const trouble = (problem: string) => ({
    message: `the folder for temporary files, ${folder}, ${problem}`,
    hint: 'set TMPDIR to a folder that exists and that you may write to',
    exitCode: EXIT.usage,
  });
  if (!existsSync(folder)) return trouble('does not exist');
  try {
    if (!statSync(folder).isDirectory()) return trouble('is not a folder');
    accessSync(folder, constants.W_OK | constants.X_OK);
    return undefined;
  } catch {
    return trouble('cannot be written');
  }
}

/** The error of a write to an open file has no path. It has happened in one of the folders that the command uses. */
function fullestFolder(): string | undefined {
  const named = process.argv.slice(2).filter(existsSync).reverse();
  const rooms = [...named, tmpdir(), cacheHome(), '.'].flatMap((path) => {
    try {
      const { bavail, bsize, blocks } = statfsSync(path);
      return blocks === 0 ? [] : [{ folder: folderOf(path), bytes: bavail * bsize }];
    } catch {
      return [];
    }
  });
  return rooms.filter(({ bytes }) => bytes < NEARLY_FULL_BYTES).sort((a, b) => a.bytes - b.bytes)[0]?.folder;
}

/** The nearest folder that exists. Temporary ones are gone when the user looks. */
function folderOf(path: string): string {
  let folder = resolve(path);
  if (folder.startsWith('/dev/') && existsSync(folder)) return folder;
  while (folder !== dirname(folder) && !(existsSync(folder) && statSync(folder).isDirectory()))
    folder = dirname(folder);
  return folder;
}

/** True for the folder for temporary files, and for what labs makes in it. */
function isTemporary(path: string): boolean {
  return /^($|labs-)/.test(relative(tmpdir(), path));
}
