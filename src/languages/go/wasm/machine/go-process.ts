import { notesOf } from '../../../../harness/nodes/effects/field-reader.ts';
import { NOTE } from '../../../../harness/nodes/effects/format.ts';
import { isPanic } from '../describe-panic.ts';
import { USER_ID } from '../files/file-calls.ts';
import { FileSystem, type FileSystemOptions } from '../files/file-system.ts';
import { ProcessFiles } from '../files/process-files.ts';
import { GoClock } from '../go-clock.ts';
import { ARGUMENTS_AT, type InstancePool } from '../go-instance.ts';
import { GoProgram } from '../go-program.ts';
import { JS_GLOBAL } from '../js-global.ts';
import { type JsTable, type JsValue, JsValues, table } from '../js-values.ts';
import type { ProgramImage } from '../program-image.ts';
import { limitBehindCrash } from './machine-limits.ts';

/** Testers make garbage with every message. */
const GARBAGE_BYTES = 6 << 20;

/** Stacks begin with the size that `src/languages/go/guest/system` sets, and never shrink. `GOGC` is for a Go without the patch `collector`. */
const SETTINGS = { GOGC: '300', GODEBUG: 'adaptivestackstart=0,gcshrinkstackoff=1' } as const;

/** The exit code of a Go program that has crashed. */
export const CRASHED = 2;
const PANIC_CHARS_MAX = 65_536;
/** The most that an argument takes beside its text: padding and a pointer. */
const WORD_BYTES = 16;

/** A compiled program, before Go's runtime has started. */
export interface Executable {
  pool: InstancePool;
  first: ProgramImage;
}

export interface Command {
  executable: Executable;
  /** The program's path on the machine. */
  path: string;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  folder: string;
  /** Takes standard output and standard error. */
  print(text: string): void;
  /** Takes a report of Go's library (`test-reports.ts`), whose first word is its kind, and answers it. */
  report(words: readonly string[]): JsValue;
}

/** Tells whether arguments and environment fit below the program's data, where every program has at least 8 KB for them. */
export function hasRoomForArguments({ executable, args, env }: Command): boolean {
  const words = [...args, ...Object.entries({ ...env, ...SETTINGS }).map((pair) => pair.join('='))];
  const end = words.reduce((at, word) => at + Buffer.byteLength(word) + WORD_BYTES, ARGUMENTS_AT + 2 * WORD_BYTES);
  return executable.first.memory.every(({ at }) => at >= end);
}

/** Watches a machine without changing its run. */
export interface MachineObserver {
  /** A process is about to run. */
  onTurn(process: GoProcess, nowMs: number): void;
  /** A process has ended, and its memory is still there. */
  onEnd(process: GoProcess): void;
  /** The run is over. Its processes end next. */
  finish(nowMs: number): void;
}

/** The things that all processes of a machine share. */
export interface Surroundings {
  /** The time of day at virtual time zero. */
  skewNs: number;
  files: FileSystem;
}

const CAPACITY = { bytes: 2 ** 30, names: 1_000_000, dropsContent: false };

export function surroundings(skewNs: number, real: Pick<FileSystemOptions, 'readReal' | 'onMissing'>): Surroundings {
  const options = { capacity: CAPACITY, isRoot: false, ...real };
  return { skewNs, files: FileSystem.create(options, clockOf('files', skewNs).wallMs) };
}

function clockOf(seed: string, skewNs: number): GoClock {
  return Object.assign(new GoClock(seed, skewNs), { isStandalone: true });
}

/** A Go program with a `main` of its own, an exit code, and output that is passed on as it is. */
export class GoProcess extends GoProgram {
  readonly command: Command;
  /** Undefined while it runs. */
  exitCode: number | undefined;
  /** The timers that it has set, and not cleared. */
  readonly armed = new Set<number>();
  onNote: ((at: number) => void) | undefined;
  /** The output of Go's runtime from the beginning of a panic. */
  #panic = '';

  constructor(command: Command, { pid, seed }: { pid: number; seed: string }, { skewNs, files }: Surroundings) {
    const { executable, folder } = command;
    const user = () => USER_ID;
    const ids = { pid, getuid: user, geteuid: user, getgid: user, getegid: user };
    const labsReport = (...words: JsValue[]) =>
      command.report(words.map((word) => Buffer.from(String(word), 'latin1').toString()));
    const process = table({ ...(JS_GLOBAL.process as JsTable), ...ids, labsReport });
    const values = new JsValues(table({ ...JS_GLOBAL, process }));
    super(executable.pool, { ...executable.first, values }, seed, () => clockOf(seed, skewNs));
    this.command = command;
    this.instance.collectQuietly(GARBAGE_BYTES);
    this.ownFiles = new ProcessFiles(files);
    // The folder may have been removed since the command was given.
    const cwd = files.folderAt(folder);
    if (cwd !== undefined) this.ownFiles.chdir(cwd);
  }

  /** Starts Go's runtime. The program's own code begins at the boot. */
  startRuntime(nowMs: number): void {
    this.clock.set(nowMs);
    this.start({ ...this.command.env, ...SETTINGS }, this.command.args);
  }

  override onConsole(at: number, length: number): void {
    this.command.print(this.instance.bytes.toString('utf8', at, at + length));
  }

  override onRuntimeOutput(text: string): void {
    this.command.print(text);
    if (this.#panic !== '' || isPanic(text)) this.#panic += text.slice(0, PANIC_CHARS_MAX - this.#panic.length);
  }

  override onExit(code: number): void {
    this.exitCode = code;
    if (code === CRASHED && this.#panic !== '') this.#reportCrash(this.#panic);
    super.onExit(code);
  }

  #reportCrash(text: string): void {
    const limit = limitBehindCrash(text);
    if (limit !== undefined) this.command.report(['lacks', limit]);
    this.command.report(['panic', text]);
  }

  /** Notices an end that Go's runtime could not announce, such as an overflow of the stack. */
  noticeCrash(): void {
    const notes = this.takeNotes();
    const error = notes === '' ? undefined : notesOf(NOTE.error, notes)[0];
    if (error === undefined || this.exitCode !== undefined) return;
    const text = `fatal error: ${(JSON.parse(error.text) as { message: string }).message}\n`;
    this.command.print(text);
    this.#reportCrash(text);
    this.exitCode = CRASHED;
  }
}
