import { posix } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { RecordDigest } from '../../../../base/digest.ts';
import { RandomStream } from '../../../../base/random.ts';
import { TimeHeap } from '../../../../base/time-heap.ts';
import type { Diagnostic } from '../../../../harness/nodes/diagnostic.ts';
import { FieldReader } from '../../../../harness/nodes/effects/field-reader.ts';
import { EFFECT } from '../../../../harness/nodes/effects/format.ts';
import { EVENT, type NodeEvent, ProtocolViolation, STANDALONE } from '../../../../harness/nodes/protocol.ts';
import { isReading } from '../console-line.ts';
import { waitsForLock } from '../describe-panic.ts';
import type { ReadReal } from '../files/file-system.ts';
import { NODE_BYTES } from '../node-memory.ts';
import {
  type Command,
  CRASHED,
  type Executable,
  GoProcess,
  hasRoomForArguments,
  type MachineObserver,
  type Surroundings,
  surroundings,
} from './go-process.ts';
import { SOCKET_BUFFER_BYTES } from './machine-limits.ts';
import { MachineRaces, type ProcessRace } from './machine-races.ts';
import { lastVariables, type ServerVariables } from './server-variables.ts';
import { type Answer, Sockets } from './sockets.ts';
import type { Moment } from './test-reports.ts';

/** Least and most time of a system call, and of the start of a process, ms. */
const CALL_MS = [0.02, 0.2] as const;
const START_MS = [2, 10] as const;
/** The time of a refused connection, for itself and each other one under way. The most is well below any timeout of a course. */
const REFUSAL_MS = { each: 0.25, most: 20 } as const;
const NS_PER_HOUR = 3.6e12;
/** Time between two looks for a stuck server, once the tester's own limit has passed. */
const LOOK_EVERY_MS = 1_000;
/** The exit code of a process that was killed (`src/languages/go/guest/exec`). */
const KILLED = -1;
/** The ways of a child's output (`src/languages/go/guest/exec`). */
const OUTPUT = { discarded: 0, shown: 1, collected: 2 } as const;
/** `os.Args[0]` of every program. A test may start its own program again. */
export const OWN_NAME = 'node';
/** Processes at a time, where memory is limited. The largest test of the course has about 70. */
const PROCESSES_MAX = 128;

export interface MachineOptions {
  seed: string;
  /** Virtual time after which the run ends. */
  limitMs: number;
  /** Note who holds which lock? That takes time, and does not change the run. */
  places: boolean;
  /** The program at a path of the machine, or the reason why there is none. */
  load(path: string): Promise<Executable | string>;
  /** Look for data races? The modules must be instrumented. */
  seeksRaces: boolean;
  readReal: ReadReal;
  onMissing(path: string): void;
  observer?: MachineObserver | undefined;
  /** Memory that all processes together may take beyond {@link NODE_BYTES} each; absent: any. */
  extraBytesMax?: number | undefined;
  /** Called before every event. The machine waits if it returns a promise. */
  beforeEvent(): Promise<void> | undefined;
}

/** A diagnostic of a process, which is the first one if it has no name. */
export type ProcessDiagnostic = Diagnostic & { process: string | undefined };

export interface MachineEnd {
  /**
   * Of the first process; `timeout`: the limit was reached; `asleep`: nothing is left that could happen; `overdue`: a
   * goroutine waits for a lock, and the tester's own limit has passed, so the test can only fail.
   */
  end: number | 'timeout' | 'asleep' | 'overdue' | 'out-of-memory' | 'out-of-cpu-time';
  nowMs: number;
  events: number;
  /** Of the time, the timers and the system calls of every step. */
  digest: string;
  /** The deadlocks and endless loops that processes had when they ended. */
  diagnostics: ProcessDiagnostic[];
  races: ProcessRace[];
  /** The last incarnation of each server. */
  servers: ServerVariables[];
  /** The goroutines of all processes as Go prints them, if the first one has not ended. */
  goroutines: string;
}

/** An entry of the table of processes. */
interface Child {
  pid: number;
  /** The machine has started it, and not another process. */
  isFirst: boolean;
  /** Undefined before it has started, and after its end. */
  process?: GoProcess;
  exitCode?: number;
  output: string;
  waiting: Answer[];
}

/**
 * A simulated machine for `labs go test`: Go programs as processes, their sockets and files, and a virtual clock. It knows no lab
 * and injects no fault. The seed decides the random numbers of the processes and the time of every system call.
 */
export class Machine {
  readonly #options: MachineOptions;
  readonly #random: RandomStream;
  readonly #surroundings: Surroundings;
  readonly #events = new TimeHeap<() => Promise<void> | void>();
  readonly #sockets = new Sockets();
  readonly #firstPid: number;
  /** By process id. */
  readonly #children = new Map<number, Child>();
  readonly #diagnostics: ProcessDiagnostic[] = [];
  readonly #races: MachineRaces | undefined;
  readonly #servers = new Map<string, ServerVariables>();
  readonly #digest = new RecordDigest();
  /** The memory of each living process beyond {@link NODE_BYTES}. Below that it depends on earlier runs. */
  readonly #extraBytes = new Map<Child, number>();
  #running: Child | undefined;
  #stopped: MachineEnd['end'] | undefined;
  #refusalsUnderWay = 0;
  #event = 0;
  #nowMs = 0;
  #nextLookMs = Number.POSITIVE_INFINITY;

  constructor(options: MachineOptions) {
    this.#options = options;
    this.#random = new RandomStream(options.seed, 'machine');
    // Programs take seeds from the clock. With whole hours, the minutes of a log still count from the test's start.
    const skewNs = this.#random.int(0, 999) * NS_PER_HOUR + this.#random.int(0, 999_999);
    this.#firstPid = new RandomStream(options.seed, 'process ids').int(1_000, 30_000);
    this.#surroundings = surroundings(skewNs, { readReal: options.readReal, onMissing: options.onMissing });
    this.#races = options.seeksRaces ? new MachineRaces(this.#surroundings) : undefined;
  }

  get moment(): Moment {
    return { atMs: this.#nowMs, event: this.#event, process: this.#running && nameOf(this.#running) };
  }

  firstGoroutines(): string {
    return this.#children.get(this.#firstPid)?.process?.goroutines() ?? '';
  }

  /** Ends the run after the present event. */
  stop(reason: MachineEnd['end']): void {
    this.#stopped ??= reason;
  }

  /** Runs a command until it ends, and ends all other processes with it. */
  async run(command: Command): Promise<MachineEnd> {
    const { limitMs, beforeEvent } = this.#options;
    const first = this.#addChild();
    this.#start(first, command);
    while (
      first.exitCode === undefined &&
      !this.#stopped &&
      this.#events.size > 0 &&
      this.#events.earliest <= limitMs
    ) {
      const pause = beforeEvent();
      if (pause !== undefined) await pause;
      this.#nowMs = this.#events.earliest;
      this.#event++;
      const loading = known(this.#events.pop(), 'event')();
      if (loading !== undefined) await loading;
      if (first.process && this.#nowMs > this.#nextLookMs && this.#lookForStuck()) this.stop('overdue');
    }
    const end = this.#stopped ?? first.exitCode ?? (this.#events.size === 0 ? 'asleep' : 'timeout');
    if (end === 'timeout') this.#nowMs = limitMs;
    this.#options.observer?.finish(this.#nowMs);
    const running = first.process ? [...this.#children.values()] : [];
    const goroutines = running.flatMap(({ process }) => process?.goroutines() ?? []).join('\n');
    for (const child of this.#children.values()) this.#kill(child, end === 'asleep');
    this.#races?.close();
    const [races, servers] = [this.#races?.found ?? [], [...this.#servers.values()]];
    const counts = { nowMs: this.#nowMs, events: this.#event, digest: this.#digest.hex() };
    return { end, ...counts, diagnostics: this.#diagnostics, races, servers, goroutines };
  }

  #lookForStuck(): boolean {
    this.#nextLookMs = this.#nowMs + LOOK_EVERY_MS;
    return [...this.#children.values()].some(({ process }) => waitsForLock(process?.goroutines() ?? ''));
  }

  #addChild(): Child {
    const { size } = this.#children;
    const child = { pid: this.#firstPid + size, isFirst: size === 0, output: '', waiting: [] };
    this.#children.set(child.pid, child);
    return child;
  }

  #after([least, most]: readonly [number, number], event: () => Promise<void> | void): void {
    this.#events.push(this.#nowMs + this.#random.between(least, most), event);
  }

  #start(child: Child, command: Command): void {
    if (child.exitCode !== undefined) return;
    if (!hasRoomForArguments(command)) {
      command.report(['lacks', 'more than 8 KB of arguments and environment variables']);
      command.print('labs: the arguments and environment variables are too long; keep them below 8 KB\n');
      this.#end(child, CRASHED);
      return;
    }
    const seed = `${this.#options.seed}/${child.pid}`;
    const process = new GoProcess(command, { pid: child.pid, seed }, this.#surroundings);
    child.process = process;
    this.#running = child;
    this.#options.observer?.onTurn(process, this.#nowMs);
    process.startRuntime(this.#nowMs);
    this.#races?.watch(child.pid, process);
    const { places } = this.#options;
    const config = { program: STANDALONE, options: {}, state: '', snapshot: '', logs: false };
    process.boot(child.pid, { ...config, seed, nowMs: this.#nowMs, places }, places ? () => '""' : undefined);
    this.#carryOut(child, process);
  }

  #deliver(child: Child, event: NodeEvent): void {
    const { process } = child;
    if (process === undefined) return;
    this.#running = child;
    this.#options.observer?.onTurn(process, this.#nowMs);
    process.deliver(child.pid, this.#nowMs, event);
    this.#carryOut(child, process);
  }

  #carryOut(child: Child, process: GoProcess): void {
    const effects = process.collect(child.pid);
    for (const number of [this.#nowMs, child.pid, effects.length]) this.#digest.number(number);
    this.#digest.text(effects);
    this.#countMemory(child, Math.max(0, process.instance.bytes.length - NODE_BYTES));
    for (const reader = new FieldReader(effects); !reader.isAtEnd;) {
      const letter = reader.letter();
      if (letter === EFFECT.setTimer) this.#setTimer(child, reader.integer(), reader.lastDelay());
      else if (letter === EFFECT.clearTimer) process.armed.delete(reader.lastInteger());
      else {
        const answer = this.#answerTo(child, reader.integer());
        this.#systemCall(child, [reader.word(), reader.integer(), reader.lastBlob(reader.integer())], answer);
      }
    }
    process.noticeCrash();
    if (process.exitCode !== undefined) this.#end(child, process.exitCode);
  }

  #countMemory(child: Child, bytes: number): void {
    const { extraBytesMax } = this.#options;
    if (extraBytesMax === undefined || this.#extraBytes.get(child) === bytes) return;
    const all = [...this.#extraBytes.set(child, bytes).values()];
    if (all.length > PROCESSES_MAX || all.reduce((sum, each) => sum + each) > extraBytesMax) this.stop('out-of-memory');
  }

  #setTimer(child: Child, id: number, delayMs: number): void {
    child.process?.armed.add(id);
    this.#events.push(this.#nowMs + delayMs, () => {
      if (child.process?.armed.delete(id))
        this.#deliver(child, { kind: EVENT.timer, id, detail: 0, method: '', json: '' });
    });
  }

  #answerTo(child: Child, id: number): Answer {
    return (data, reason = '') => {
      const event = { kind: EVENT.reply, id, detail: Number(data !== undefined), method: '', json: data ?? reason };
      this.#after(CALL_MS, () => this.#deliver(child, event));
    };
  }

  #systemCall(caller: Child, [operation, handle, data]: [string, number, string], answer: Answer): void {
    const sockets = this.#sockets;
    switch (operation) {
      case 'listen':
      case 'dial':
        this.#answerOpening(sockets[operation](caller, data), answer);
        return;
      case 'accept':
      case 'read':
        sockets.take(handle, answer);
        return;
      case 'write':
        sockets.write(handle, data);
        if (sockets.unreadBytesFrom(handle) > SOCKET_BUFFER_BYTES)
          caller.process?.command.report(['lacked', 'a write to a socket that blocks']);
        return;
      case 'close':
      case 'shutdown':
      case 'interrupt':
        sockets[operation](handle);
        return;
      case 'start':
        this.#after(CALL_MS, () => this.#startChild(caller, handle, data, answer));
        return;
      case 'kill':
        this.#after(CALL_MS, () => {
          const child = this.#children.get(handle);
          if (child !== undefined) this.#kill(child, false);
          answer('');
        });
        return;
      case 'wait':
        this.#wait(this.#children.get(handle), answer);
        return;
      case 'limit':
        this.#nextLookMs = handle === 0 ? Number.POSITIVE_INFINITY : this.#nowMs + 1_000 * handle;
        return;
      case 'exit':
        this.#examine(caller, false);
        answer('');
        return;
      default:
        throw new ProtocolViolation(`there is no system call '${operation}'`);
    }
  }

  /**
   * Refused connections share the processor, as on a real machine. Otherwise a hundred goroutines that redial without a pause
   * would cost a hundred times the CPU time of one, in each virtual second.
   */
  #answerOpening(opened: string | undefined, answer: Answer): void {
    if (opened !== undefined) {
      answer(opened);
      return;
    }
    this.#events.push(this.#nowMs + Math.min(REFUSAL_MS.most, ++this.#refusalsUnderWay * REFUSAL_MS.each), () => {
      this.#refusalsUnderWay--;
      answer(undefined);
    });
  }

  /** @param words folder, path, the number of variables, these, and the arguments, with NUL between them. */
  async #startChild({ process: parent }: Child, way: number, words: string, answer: Answer): Promise<void> {
    if (parent === undefined) return;
    const [folder = '', name = '', count, ...rest] = Buffer.from(words, 'latin1').toString().split('\0');
    const path = name === OWN_NAME ? parent.command.path : posix.resolve(folder, name);
    const executable = path === parent.command.path ? parent.command.executable : await this.#options.load(path);
    if (typeof executable === 'string') {
      answer(undefined, asBytes(executable));
      return;
    }
    if (this.#surroundings.files.folderAt(folder) === undefined) {
      answer(undefined, 'no such file or directory');
      return;
    }
    const child = this.#addChild();
    const print = (text: string) => {
      if (way === OUTPUT.shown || isReading(text)) parent.command.print(text);
      else if (way === OUTPUT.collected) child.output += text;
    };
    // The tests that another process runs are not those of the run.
    const report: Command['report'] = ([kind, text = '']) => {
      if (kind === 'output') print(text);
      return (kind === 'lacks' || kind === 'lacked' || kind === 'panic') && parent.command.report([kind, text]);
    };
    const env = Object.fromEntries(rest.splice(0, Number(count)).map((pair) => pair.split(/=(.*)/s, 2)));
    this.#after(START_MS, () => this.#start(child, { executable, path, args: rest, env, folder, print, report }));
    answer(String(child.pid));
  }

  #wait(child: Child | undefined, answer: Answer): void {
    if (child === undefined) answer(undefined);
    else if (child.exitCode === undefined) child.waiting.push(answer);
    else answer(`${child.exitCode} ${asBytes(child.output)}`);
  }

  #kill(child: Child, isOver: boolean): void {
    this.#examine(child, isOver);
    this.#end(child, KILLED);
  }

  /** A tester ends its servers before it reports a failure. So every process is asked before its end. */
  #examine(child: Child, isOver: boolean): void {
    const stall = child.process?.stall(this.#nowMs, isOver);
    if (stall !== undefined) this.#diagnostics.push({ ...stall, process: nameOf(child) });
  }

  #end(child: Child, exitCode: number): void {
    if (child.exitCode !== undefined) return;
    child.exitCode = exitCode;
    this.#races?.collect(child.pid, nameOf(child));
    for (const [key, server] of child.process ? lastVariables(child.process, nameOf(child)) : [])
      this.#servers.set(key, server);
    if (child.process) this.#options.observer?.onEnd(child.process);
    child.process?.leave();
    delete child.process;
    this.#extraBytes.delete(child);
    this.#sockets.closeAll(child);
    for (const answer of child.waiting.splice(0)) this.#wait(child, answer);
  }
}

/** The command line of a process; undefined for the first one. */
function nameOf({ isFirst, process }: Child): string | undefined {
  if (isFirst || process === undefined) return undefined;
  return [posix.basename(process.command.path), ...process.command.args].join(' ');
}

/** Texts reach a program as bytes, one for each character. */
function asBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}
