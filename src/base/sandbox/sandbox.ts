import { constants } from 'node:os';
import { dirname } from 'node:path';
import { known } from '../assert.ts';
import { FIXED_LOCALE } from '../child-environment.ts';
import { SHORT_LIVED_CODE } from '../engine-options.ts';
import { openFilesAllowed } from './host-limits.ts';

/** A sandbox as data. It leaves a child process nothing but its pipes, and has each part that the machine has. */
export interface Sandbox {
  /** bubblewrap: no files but the child's own, no network, no other processes. */
  hasBubblewrap: boolean;
  /** prlimit (util-linux): bounds on memory, CPU time and files. */
  hasLimits: boolean;
  /** The script that a child runs, absolute. */
  main: string;
  /** Files that Node itself needs, at their own paths. */
  libraries: readonly string[];
  /** Present if bubblewrap is missing, and the staff let native tests run as unprivileged users (`run-user.ts`). */
  hasRunUsers?: true;
}

export function confinesNativeCode({ hasBubblewrap, hasRunUsers }: Sandbox): boolean {
  return hasBubblewrap || hasRunUsers === true;
}

/** The resources that one child may use. */
export interface ChildLimits {
  /** Heap, MB. Buffers may take as much again (`src/harness/run-limits.ts`). */
  memoryMb: number;
  /** Memory besides, which nodes have from their start, MB: Go's. */
  nodesMb?: number;
  /** CPU time, s. */
  cpuS: number;
}

/** A file or folder of this machine that is mounted into a sandbox. */
export interface Mount {
  path: string;
  /** The path inside the sandbox; absent: the same. */
  at?: string;
  /** `empty`: a folder of the program's own, for as long as it runs, whatever lies there outside. */
  as: 'readable' | 'writable' | 'empty';
}

/** A program that looks at what people have handed in: a bundler, a compiler, whatever opens their files. */
export interface SandboxedProgram {
  /** An executable and its arguments. */
  command: readonly [string, ...string[]];
  environment: Readonly<Record<string, string>>;
  /** The working folder; the program sees nothing of it but what is among `mounts`. */
  folder: string;
  /** Nothing else is there; later ones lie over earlier ones. */
  mounts: readonly Mount[];
  /**
   * A folder of this machine that lies under the mounts, and may be written to. Linux renames no file from one mount to
   * another, so several writable mounts would not do. Absent: the root is empty and read-only.
   */
  root?: string;
  limits: ProgramLimits;
}

/** Limits of each process of a program. */
export interface ProgramLimits {
  /** Memory that it writes to, MB. */
  dataMb: number;
  /** CPU time, s. */
  cpuS: number;
  /** Length of a file that it writes, bytes. */
  fileBytes: number;
  openFiles: number;
}

/** Node maps V8's whole range for compiled code when it starts. Linux counts that as data, even if it is unused. */
const NODE_RESERVED_MB = 512;
/** The memory that Node needs beside the heap, MB: code, the threads' stacks, allocations at the start. */
const NODE_DATA_MB = 320;
const OPEN_FILES_MAX = 64;
/** The largest size of the file that takes a child's standard error. */
export const STDERR_BYTES_MAX = 65_536;
/** The first limit on CPU time sends a signal that tells why; the second one, this many seconds later, cannot be ignored. */
const CPU_GRACE_S = 1;
/** A child's folder inside the sandbox. */
const HOME = '/labs';
/** The id of the user and of the group in a sandbox. */
export const NOBODY = '65534';

const ENVIRONMENT = { ...FIXED_LOCALE, UV_THREADPOOL_SIZE: '1' };

/** The system's programs with their libraries, and what a C compiler needs. `/usr/local` and `/usr/src` may hold anything. */
export const SYSTEM_PROGRAMS: readonly Mount[] = [
  ...['bin', 'lib', 'lib64', 'libexec', 'include', 'share/zoneinfo'].map((name) => `/usr/${name}`),
  ...['/bin', '/lib', '/lib64', '/etc/alternatives', '/etc/ld.so.cache'],
].map((path) => ({ path, as: 'readable' }));

export interface ChildCommand {
  file: string;
  args: string[];
  env: Record<string, string>;
}

/** The memory that a child can write to. */
export function childDataMb({ memoryMb, nodesMb = 0 }: Omit<ChildLimits, 'cpuS'>): number {
  return 2 * memoryMb + nodesMb + NODE_DATA_MB;
}

/** The command, its worker and a spare sandbox, and the files that a test's process has mapped. */
const BESIDE_TEST_MB = 320;

/** The memory of all processes of a job whose test takes all that the sandbox allows. */
export function jobMemoryMb(limits: { memoryMb: number }): number {
  return childDataMb(limits) + BESIDE_TEST_MB;
}

/** The command that starts a child in this sandbox. Its standard input and output are its only way out. */
export function childCommand(sandbox: Sandbox, limits: ChildLimits): ChildCommand {
  const { main } = sandbox;
  const node = sandbox.hasBubblewrap ? `${HOME}/node` : process.execPath;
  const script = sandbox.hasBubblewrap ? `${HOME}/main.cjs` : main;
  return programCommand(sandbox, {
    command: [node, ...nodeArguments(script, limits)],
    environment: ENVIRONMENT,
    folder: HOME,
    mounts: [
      { path: process.execPath, at: node, as: 'readable' },
      { path: main, at: script, as: 'readable' },
    ],
    limits: { dataMb: childDataMb(limits), cpuS: limits.cpuS, fileBytes: STDERR_BYTES_MAX, openFiles: OPEN_FILES_MAX },
  });
}

/** Node may have found a library through `ld.so.cache`, which the sandbox lacks, or beside its executable, which the sandbox moves. */
function libraryPathOf({ libraries }: Sandbox): { LD_LIBRARY_PATH?: string } {
  return libraries.length === 0 ? {} : { LD_LIBRARY_PATH: [...new Set(libraries.map(dirname))].join(':') };
}

/** The command that starts a program in this sandbox. */
export function programCommand(sandbox: Sandbox, program: SandboxedProgram): ChildCommand {
  const { command, mounts, limits } = program;
  const hasNode = mounts.some(({ path }) => path === process.execPath);
  const environment = { ...program.environment, ...(hasNode && libraryPathOf(sandbox)) };
  const dataMb = limits.dataMb + (hasNode ? NODE_RESERVED_MB : 0);
  const [file, ...args] = [
    ...(sandbox.hasLimits ? ['prlimit', ...limitOptions({ ...limits, dataMb }), '--'] : []),
    ...(sandbox.hasBubblewrap ? bubblewrapArguments(sandbox, { ...program, environment }) : []),
    ...command,
  ];
  return { file: known(file, 'command to run in the sandbox'), args, env: environment };
}

/** The options of `prlimit`. */
export function limitOptions({ dataMb, cpuS, fileBytes, openFiles }: ProgramLimits): string[] {
  return [
    // Not the address space, of which V8 reserves far more than it uses.
    `--data=${dataMb * 1024 * 1024}`,
    `--cpu=${cpuS}:${cpuS + CPU_GRACE_S}`,
    `--fsize=${fileBytes}`,
    `--nofile=${Math.min(openFiles, openFilesAllowed())}`,
    '--core=0',
  ];
}

function bubblewrapArguments(
  { libraries }: Sandbox,
  { environment, mounts, folder, root }: SandboxedProgram,
): string[] {
  // In a writable root, a program could otherwise move /usr away, and put its own there.
  const readOnly = root === undefined ? ['/'] : topFoldersAbove(mounts);
  return [
    'bwrap',
    '--unshare-all',
    '--die-with-parent',
    '--new-session',
    '--clearenv',
    ...Object.entries(environment).flatMap(([name, value]) => ['--setenv', name, value]),
    ...(root === undefined ? [] : ['--bind', root, '/', ...readOnly.flatMap((path) => ['--tmpfs', path])]),
    ...libraries.flatMap((path) => ['--ro-bind', path, path]),
    ...mounts.flatMap(mountArguments),
    ...['--dir', folder],
    ...readOnly.flatMap((path) => ['--remount-ro', path]),
    ...['--cap-drop', 'ALL'],
    ...['--uid', NOBODY, '--gid', NOBODY],
    ...['--chdir', folder],
    '--',
  ];
}

function topFoldersAbove(mounts: readonly Mount[]): string[] {
  return [...new Set(mounts.flatMap(({ path, at = path }) => at.match(/^\/[^/]+(?=\/)/) ?? []))];
}

function mountArguments({ path, at = path, as }: Mount): string[] {
  switch (as) {
    case 'readable':
      // Whatever is missing, the program says so.
      return ['--ro-bind-try', path, at];
    case 'writable':
      // Also for /dev/null, without which few compilers work.
      return ['--dev-bind', path, at];
    case 'empty':
      return ['--tmpfs', at];
  }
}

/** The signal that a process has ended with, as bubblewrap reports it: 128 and its number. */
export function signalBehind(exitCode: number | null): string | undefined {
  return Object.entries(constants.signals).find(([, number]) => number + 128 === exitCode)?.[0];
}

/** The signals that a process gets for what it has done itself. */
const OWN_SIGNALS = [
  'SIGABRT',
  'SIGBUS',
  'SIGFPE',
  'SIGILL',
  'SIGPIPE',
  'SIGSEGV',
  'SIGSYS',
  'SIGTRAP',
  'SIGXCPU',
  'SIGXFSZ',
];

/** Tells whether the end of a process names a signal that somebody has sent, such as an administrator or the kernel. */
export function isFromOutside(end: string): boolean {
  return Object.hasOwn(constants.signals, end) && !OWN_SIGNALS.includes(end);
}

function nodeArguments(main: string, { memoryMb }: ChildLimits): string[] {
  return [
    ...SHORT_LIVED_CODE,
    `--max-old-space-size=${memoryMb}`,
    '--no-warnings',
    // For code that escapes from its context: the functions of Node's own realm do not turn text into code either.
    '--disallow-code-generation-from-strings',
    '--permission',
    `--allow-fs-read=${main}`,
    main,
  ];
}
