import { posix } from 'node:path';
import { shownLine } from '../../../base/shown-text.ts';
import { NATIVE_ROOT } from '../build/native/native-build.ts';
import { type CoreWait, isStarved, joinWaits } from '../go-test/core-waits.ts';
import type { BinaryEnd, BinaryRun } from '../go-test/messages.ts';
import { isPanic } from '../wasm/describe-panic.ts';
import { describeStall } from '../wasm/describe-stall.ts';
import type { ProcessDiagnostic } from '../wasm/machine/machine.ts';
import { type Moment, TestReports } from '../wasm/machine/test-reports.ts';
import { HeardNotes } from './heard-notes.ts';
import { decodeHold, type NativeHold } from './hold-plan.ts';
import { KeptOutput } from './kept-output.ts';
import { NOTE_KINDS, type Report } from './protocol.ts';
import { racesIn } from './race-reports.ts';

/** A reason to end a run early, and to start it again: with a program, with the module's files, or on the real clock. */
export type Restart = { program: string } | { needsFiles: true } | { realClock: string };

/** What is known of a process. */
interface Sender {
  /** Its command line; undefined for the first process. */
  name: string | undefined;
  /** The output of Go's runtime from the beginning of a panic. */
  panic: string;
  /** The number of a goroutine that keeps resting, and how often it has. */
  loop?: string;
  claims?: string;
}

const PANIC_CHARS_MAX = 65_536;
const ERROR_CHARS_MAX = 1_000_000;
const STACK_CHARS_MAX = 10_000_000;
const NAME_CHARS_MAX = 200;
const SENDERS_MAX = 1_000;
const HOLDS_MAX = 200_000;
const DIAGNOSTICS_MAX = 100;
/** The ends that `src/languages/go/release/guest/native/simulation/ends.go` reports. */
const ENDS = ['timeout', 'asleep', 'overdue', 'abandoned'] as const;

/** Collects the reports and the output of a native run. */
export class HeardRun {
  readonly output: KeptOutput;
  restart: Restart | undefined;
  /** An end that a process has announced, or that a limit has caused. */
  stopped: BinaryEnd['end'] | undefined;
  /** True once the runtime of the first process has spoken. */
  hasBegun = false;
  /** True once the test has failed, and may wait for ever. */
  endsSoon = false;
  /** True once the first process is about to exit, or a process has sent a signal to itself or to its group. */
  endsItself = false;
  /** Standard error that has not come as a report: of the sandbox, of Go's race detector, and of other programs. */
  rawErrors = '';
  /** On the real clock: the time that the running test may take; 0: there is no limit. */
  limitMs: number;
  /** The number of tests that have ended, of those that run together. */
  endedTests = 0;
  /** The time of the latest report. */
  nowMs = 0;
  /** Gets the output of the first process's runtime. */
  onRuntime: ((text: string) => void) | undefined;
  readonly #reports: TestReports;
  readonly #notes: HeardNotes;
  readonly #root: string;
  readonly #first: Sender = { name: undefined, panic: '' };
  readonly #others = new Map<number, Sender>();
  readonly #diagnostics: ProcessDiagnostic[] = [];
  /** Undefined unless they were asked for, and there is room for all. */
  #holds: NativeHold[] | undefined;
  /** On the real clock, up to the first failure. */
  readonly #waits: CoreWait[] = [];
  #failedAtMs: number | undefined;
  #racing: Sender | undefined;
  #goroutines = '';
  /** A stack follows each failure, but only that of the first one counts. */
  #wantsStack = false;
  #moment: Moment = { atMs: 0, event: 0 };
  /** The last report of the first process that is a part of every run with this seed. */
  #last: Pick<Report, 'atMs' | 'event' | 'trace'> = { atMs: 0, event: 0, trace: 0n };

  /** @param root the path at which the run finds its module. */
  constructor(run: BinaryRun, root: string) {
    const { judged } = run;
    this.#root = root;
    this.#holds = run.trial?.listsHolds ? [] : undefined;
    this.limitMs = run.hasRealClock ? run.limitMs : 0;
    this.#notes = new HeardNotes(run);
    this.#reports = new TestReports(judged ?? '', run.subtest);
    this.output = new KeptOutput(judged === undefined ? 'long' : 'short');
  }

  hear(report: Report): void {
    const { kind, text, atMs, event, isSealed } = report;
    this.nowMs = Math.max(this.nowMs, atMs);
    if (kind === 'runtime' && isSealed) this.onRuntime?.(this.#withUsualPaths(text));
    if (kind === 'hold') this.#hearHold(report);
    if (kind === 'progress' || kind === 'hold') return;
    const sender = this.#senderOf(report);
    this.#notes.hear(sender, report);
    if (NOTE_KINDS.includes(kind)) return;
    this.#moment = { atMs, event, process: sender.name };
    if (!this.#hearAnybody(sender, kind, text) && isSealed) this.#hearFirst(report);
    if (isSealed && kind === 'crashed') this.#last = report;
    this.hasBegun ||= isSealed;
  }

  hearRaw(text: string, isError: boolean): void {
    if (isError) this.rawErrors += text.slice(0, ERROR_CHARS_MAX - this.rawErrors.length);
    this.output.add({ ...this.#moment, text, isFramework: false });
  }

  hearWait(wait: CoreWait): void {
    if (this.hasBegun && this.#failedAtMs === undefined) this.#waits.push(wait);
  }

  finish(exitCode: number): BinaryEnd {
    const { atMs, event, trace } = this.#last;
    const races = this.#racing === undefined ? [] : racesIn(this.#withUsualPaths(this.rawErrors));
    return {
      end: this.stopped ?? exitCode,
      // On the real clock, a test that hangs may have been silent for long.
      nowMs: this.stopped === 'timeout' ? Math.max(atMs, this.limitMs) : atMs,
      events: event,
      digest: trace.toString(16).padStart(16, '0'),
      diagnostics: this.#diagnostics,
      races: races.map((race) => ({ race, process: this.#racing?.name })),
      ...this.#notes.finish(),
      goroutines: this.#goroutines || this.#withUsualPaths(this.#first.panic),
      report: this.#reports.report,
      ...(this.#isStarved() && { isStarved: true }),
      ...(this.#holds && { holds: this.#holds }),
      failedAtMs: this.#reports.report.panic ? undefined : this.#failedAtMs,
    };
  }

  #isStarved(): boolean {
    // The first stretch began before the test did.
    const waits = this.#waits.slice(1);
    return isStarved(this.stopped === 'timeout' && this.#failedAtMs === undefined ? [joinWaits(waits)] : waits);
  }

  #hearHold({ bytes, atMs }: Report): void {
    if (this.#holds?.length === HOLDS_MAX) this.#holds = undefined;
    const hold = this.#holds && decodeHold(bytes, atMs);
    if (hold !== undefined) this.#holds?.push(hold);
  }

  #senderOf({ isSealed, process }: Report): Sender {
    if (isSealed) return this.#first;
    const sender = this.#others.get(process) ?? { name: '', panic: '' };
    const [oldest = 0] = this.#others.set(process, sender).keys();
    if (this.#others.size > SENDERS_MAX) this.#others.delete(oldest);
    return sender;
  }

  /** No such report can make a test pass. Returns false for any other. */
  #hearAnybody(sender: Sender, kind: string, text: string): boolean {
    switch (kind) {
      case 'argument':
        if (sender.name !== undefined)
          sender.name = (sender.name === '' ? posix.basename(text) : `${sender.name} ${text}`).slice(0, NAME_CHARS_MAX);
        break;
      case 'print':
        this.#print(text, false);
        break;
      case 'runtime':
      case 'runtime unseen':
        if (kind === 'runtime') this.#print(text, false);
        if (sender.panic !== '' || isPanic(text)) sender.panic += text.slice(0, PANIC_CHARS_MAX - sender.panic.length);
        break;
      case 'crashed':
        this.#reports.hear(this.#moment, ['panic', this.#withUsualPaths(sender.panic)]);
        break;
      case 'race':
        this.#racing ??= sender;
        break;
      case 'out of memory':
        this.stopped ??= 'out-of-memory';
        break;
      case 'ends itself':
        this.endsItself = true;
        break;
      case 'lacks':
        this.#reports.hear(this.#moment, [kind, text]);
        break;
      case 'loop':
      case 'claims':
        sender[kind] = text.slice(0, PANIC_CHARS_MAX);
        break;
      case 'goroutines':
        this.#examine(sender, text);
        break;
      default:
        this.restart ??= restartFor(kind, text);
        return this.restart !== undefined;
    }
    return true;
  }

  #hearFirst(report: Report): void {
    const { kind, text } = report;
    const tell = (...words: string[]) => this.#reports.hear(this.#moment, words);
    this.#last = report;
    if (kind === 'fail') this.#failedAtMs ??= report.atMs;
    if (kind === 'output') this.#print(text, true);
    else if (kind === 'ends soon') this.endsSoon = true;
    else if (kind === 'end') this.stopped ??= ENDS.find((end) => end === text);
    else if (kind === 'log' || kind === 'error') {
      const [file = '', line = '', ...message] = text.split('\n');
      tell(kind, message.join('\n'), this.#withUsualPaths(file), line);
    } else if (kind === 'fail') this.#wantsStack ||= tell(kind, text);
    else if (kind === 'stack') {
      if (this.#wantsStack) tell(kind, this.#withUsualPaths(text));
      this.#wantsStack = false;
    } else {
      if (kind === 'exit') tell('exiting');
      tell(kind, this.#withUsualPaths(text));
    }
  }

  /** Stacks are read in one form, wherever the module is. */
  #withUsualPaths(stack: string): string {
    return stack.replaceAll(`${this.#root}/`, `${NATIVE_ROOT}/`);
  }

  #print(text: string, isFramework: boolean): void {
    this.output.add(this.#reports.onPrint({ ...this.#moment, text, isFramework }));
  }

  #examine(sender: Sender, goroutines: string): void {
    if (sender === this.#first) this.#goroutines = goroutines;
    // The first process is examined before the others that end with it.
    else if (this.stopped !== undefined && this.#goroutines.length < STACK_CHARS_MAX)
      this.#goroutines += `\n${goroutines}`;
    if (this.#diagnostics.length === DIAGNOSTICS_MAX) return;
    const [resting] = sender.loop?.split(' ') ?? [];
    const stack = goroutines.split('\n\n').find((text) => text.startsWith(`goroutine ${resting} `));
    const claims = `${stack?.replace(/.*/, () => `loop ${sender.loop}`) ?? ''}\n\n${sender.claims ?? ''}`;
    const { atMs: nowMs } = this.#moment;
    const stall = describeStall({ claims, goroutines, nowMs, runningMs: nowMs, isOver: this.stopped === 'asleep' });
    if (stall !== undefined) this.#diagnostics.push({ ...stall, process: sender.name });
  }
}

function restartFor(kind: string, text: string): Restart | undefined {
  if (kind === 'needs program') return { program: text };
  if (kind === 'needs files') return { needsFiles: true };
  if (kind !== 'leave' && kind !== 'unknown call') return undefined;
  return { realClock: `the test used ${kind === 'leave' ? '' : 'the system call '}${shownLine(text, NAME_CHARS_MAX)}` };
}
