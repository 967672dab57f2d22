import { aroundDifference } from '../../../../base/around-difference.ts';
import { describePanic, studentStack } from '../describe-panic.ts';

/** A step of a machine. */
export interface Moment {
  atMs: number;
  event: number;
  /** The command line of the process that runs; absent for the first one. */
  process?: string | undefined;
}

/** A piece of standard output or standard error. */
export interface Print extends Moment {
  text: string;
  /** Package testing has written it, and not the code that it runs. */
  isFramework: boolean;
  /** Present for the first line that `t.Error` or `t.Fatal` writes, and for a further one. The names are those of `go test -json`. */
  outputType?: 'error' | 'error-continue';
}

/** Words with which a program fails. The stack has the frames of the module, and begins with the place of the words. */
export interface Complaint extends Moment {
  message: string;
  stack: string;
}

/** The reports of Go's library about one test. */
export interface TestReport {
  /** Absent: the test has not ended. No later report takes a failure back. */
  result?: 'pass' | 'fail' | 'skip';
  /** The binary's own `testing.M` has run all that it was asked to. */
  isDone: boolean;
  /** The first failure of the test. */
  failure?: Complaint;
  /** Present if package testing itself has made that failure, because Go's detector has found a race. */
  failsForRace?: true;
  /** The first panic of any process. `isOurs`: our own code has broken, before the test has failed. */
  panic?: Complaint & { isOurs?: true };
  /** The call of `os.Exit` in the first process. */
  exit?: Complaint & { isOfMain: boolean };
  /** The frames that have skipped the test or a subtest. */
  skippers?: string[];
  /** The first thing that a process has used, and the machine lacks. One that is used after the failure cannot have caused it. */
  lack?: string;
}

const MESSAGE_CHARS_MAX = 4_000;
const LOG_TIME = /^(\d{4}\/\d\d\/\d\d )?\d\d:\d\d:[\d.]+ /;
/** A tester's own `Fatalf` only passes on the words of its caller. */
const OWN_FATAL = /\.Fatalf? \(/;
const RACE_CHECK = /^testing\.\(\*common\)\.checkRaces\(/m;
const OF_TESTING = /^.*\((testing\/\w+|_testmain)\.go:\d+\)$\n?/gm;

/** Hears the patch `testing` and `src/languages/go/guest/system/tell-host.go`. */
export class TestReports {
  readonly report: TestReport = { isDone: false };
  readonly #test: string;
  /** The latest output and log entry of the first process. They count only within their step. */
  #printed = { event: -1, text: '' };
  #logged = { event: -1, text: '', place: '' };
  #lastWords = '';
  /** The lines of the latest error, and the number of those that have been written. */
  #error = { lines: [] as string[], written: 0 };
  /** The line with which package testing announces the subtest that has to run, until it has come. */
  #awaited: string | undefined;

  constructor(test: string, subtest?: string) {
    this.#test = test;
    this.#awaited = subtest && `=== RUN   ${subtest}\n`;
  }

  /** @returns the same piece, with its `outputType`. */
  onPrint(print: Print): Print {
    const { text, event, process, isFramework } = print;
    if (isFramework && text === this.#awaited) this.#awaited = undefined;
    if (isFramework) return this.#withType(print);
    if (process !== undefined) return print;
    const earlier = this.#printed.event === event ? this.#printed.text : '';
    this.#printed = { event, text: (earlier + text).slice(-MESSAGE_CHARS_MAX) };
    this.#logged.event = -1;
    return print;
  }

  /** @returns true to ask for the stack of a failure. */
  hear(moment: Moment, [kind, text = '', file, line]: readonly string[]): boolean {
    const { report } = this;
    const isOwn = text === this.#test;
    const logged = this.#logged.event === moment.event ? this.#logged : undefined;
    if (kind === 'fail' && isOwn && report.result !== 'fail') {
      report.result = 'fail';
      report.failure = { ...moment, message: logged?.text ?? this.#lastLine(moment), stack: '' };
      return true;
    }
    if (kind === 'stack' && report.failure) report.failure.stack = framesOf(text, logged?.place);
    if (kind === 'stack' && RACE_CHECK.test(text)) report.failsForRace = true;
    // Package testing fails a test that panics, before the runtime has its say.
    if (kind === 'stack' && logged === undefined && /^panic\(/m.test(text)) delete report.failure;
    if (kind === 'error') this.#error = { lines: text.replace(/\n$/, '').split('\n'), written: 0 };
    if (kind === 'log' || kind === 'error')
      this.#logged = { event: moment.event, text: shortened(text), place: `(${file}:${line})` };
    if (kind === 'pass' && isOwn && this.#awaited === undefined) report.result ??= kind;
    if (kind === 'skip' && isOwn && report.result !== 'fail') report.result = kind;
    if (kind === 'skipping')
      report.skippers = [...new Set([...(report.skippers ?? []), ...framesOf(text, '').split('\n', 1)])];
    if (kind === 'done') report.isDone = true;
    if (kind === 'lacks' && report.failure === undefined) report.lack ??= shortened(text);
    // The machine sees the system calls of a step only afterwards, so they may have come before a failure in that step.
    if (kind === 'lacked' && (report.failure ?? moment).event === moment.event) report.lack ??= shortened(text);
    if (kind === 'exiting') this.#lastWords ||= this.#lastLine(moment);
    if (kind === 'exit') {
      const isOfMain = /^main\.main\(/m.test(text);
      report.exit = { ...moment, message: this.#lastWords, stack: framesOf(text, ''), isOfMain };
    }
    if (kind === 'panic') {
      const { message, stack, isOurs } = describePanic(text, text);
      const words = shortened(message.replace(/ \[recovered.*\]$/, ''));
      const blame = isOurs && report.failure === undefined && { isOurs };
      report.panic ??= { ...moment, message: words, stack: stack.replace(OF_TESTING, '').trimEnd(), ...blame };
    }
    return false;
  }

  /** Package testing writes each line of an entry as a piece. Other pieces may come between, such as the name of the test. */
  #withType(print: Print): Print {
    const { lines, written } = this.#error;
    const end = `${written === 0 ? ': ' : '    '}${lines[written]}\n`;
    if (written === lines.length || !print.text.endsWith(end)) return print;
    this.#error.written++;
    return { ...print, outputType: written === 0 ? 'error' : 'error-continue' };
  }

  /** Testers also print a message, perhaps with indented details, and then call `FailNow` or exit. */
  #lastLine({ event }: Moment): string {
    const lines = this.#printed.event === event ? this.#printed.text.match(/^\S.*/gm) : null;
    return lines?.at(-1)?.replace(LOG_TIME, '') ?? '';
  }
}

/**
 * The module's frames in a stack as Go prints it.
 *
 * @param place that of a log entry, which leaves out the functions that have called `t.Helper`; empty: all frames.
 */
export function framesOf(goroutine: string, place?: string): string {
  const frames = studentStack(goroutine).replace(OF_TESTING, '').trimEnd().split('\n');
  const first = frames.findIndex((frame) => (place === undefined ? !OWN_FATAL.test(frame) : frame.endsWith(place)));
  return frames.slice(Math.max(first, 0)).join('\n');
}

function shortened(text: string): string {
  if (text.length <= MESSAGE_CHARS_MAX) return text.trim();
  const whole = aroundDifference(text.trim().split('\n'), MESSAGE_CHARS_MAX / 4).join('\n');
  return whole.length > MESSAGE_CHARS_MAX ? `${whole.slice(0, MESSAGE_CHARS_MAX - 1)}…` : whole;
}
