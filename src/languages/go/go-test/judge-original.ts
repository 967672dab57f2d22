import type { LabsError } from '../../../base/errors.ts';
import { shownLine, shownText } from '../../../base/shown-text.ts';
import { BLIND, type DataRace } from '../../../harness/nodes/data-race.ts';
import { digestOf } from '../../../runner/submission/cache.ts';
import { isSubmissionError } from '../../../runner/verdict/build-errors.ts';
import { IDLE_MACHINE } from '../../../runner/verdict/plain-runs.ts';
import { ruled } from '../../../runner/verdict/ruling.ts';
import { courseTestPasses, itBuilds, noDataRace } from '../../../testkit/contract/all-labs.ts';
import { describeAccess } from '../../../testkit/lab-test/data-races.ts';
import type { RulingName } from '../../../testkit/lab-test/during-run.ts';
import { explainDeath } from '../../../testkit/lab-test/explain-death.ts';
import { naming } from '../../../testkit/lab-test/failure.ts';
import { headlineOf } from '../../../testkit/lab-test/headline-of.ts';
import { SIMULATED_CALLS } from '../../../testkit/lab-test/lacking-calls.ts';
import { endedBy } from '../../../testkit/lab-test/observations/endings.ts';
import { isSubtest } from '../../../testkit/lab-test/original.ts';
import { ourPanic } from '../../../testkit/lab-test/our-panic.ts';
import { blamedFirst, raceAdvice } from '../../../testkit/lab-test/race-advice.ts';
import { remark } from '../../../testkit/lab-test/remarks.ts';
import { PANIC_TITLE, type RunFailure, type RunStatus } from '../../../testkit/lab-test/test-run.ts';
import { type Complaint, framesOf, type Print } from '../wasm/machine/test-reports.ts';
import { waitingGoroutines } from '../wasm/read-goroutines.ts';
import { type BinaryEnd, CAPACITY, STEP_CPU_MS } from './messages.ts';

interface OriginalVerdict {
  /** `skipped`: the test has skipped itself. */
  status: RunStatus | 'skipped';
  failure: RunFailure | null;
  rulings?: readonly string[];
}

export interface OriginalRun extends OriginalVerdict {
  virtualMs: number;
  events: number;
  /** Never empty. Of a run that has reached a real limit it tells only which one, and the two counts are 0. */
  digest: string;
  /**
   * Present if the real clock has decided the run: the reason as a clause, such as "the test started the program sh".
   * The digest then depends only on the status.
   */
  realClock?: string | undefined;
  /** The end of the output. */
  prints: Print[];
  end: BinaryEnd;
}

interface Judged {
  name: string;
  cpuS: number;
  /** Does a data race fail the test? Otherwise it is only told beside a failure. */
  isRace: boolean;
  /** Tells whether a line of a stack is in a student's file. */
  isStudents(frame: string): boolean;
  /** The error of a program that the test has tried to start. */
  unbuilt: LabsError | undefined;
}

/** The way in which a test has not passed. A ruling takes its verdict away. */
type Ending = Partial<RunFailure> & { status: RunStatus; message: string; ruling?: RulingName };

const MESSAGE_CHARS_MAX = 300;
/** A test that has not ended keeps at most this many different stacks. */
const STACKS_MAX = 4;
const BEYOND_CAPACITY = ['process-limit', 'disk-limit'] as const;

/** Tells whether a run has reached a real limit, at a point that another run would not repeat. */
export function isCutOff({ end }: BinaryEnd): boolean {
  return (
    end === 'stuck' ||
    end === 'out-of-cpu-time' ||
    end === 'out-of-memory' ||
    BEYOND_CAPACITY.some((each) => each === end)
  );
}

/** A test passes if package testing has reported that, and the tester has then ended the binary with success. */
export function judgeOriginal(end: BinaryEnd, test: Judged): OriginalVerdict {
  const own =
    buildEnding(test) ??
    excused(end, limitEnding(end, test) ?? withCause(end, testEnding(end, test)) ?? doubtfulSkip(end));
  const isForRace = own === undefined || (end.report.failsForRace && end.report.panic === undefined);
  const ending =
    (test.isRace && isForRace ? raceEnding(end) : undefined) ?? (own && withRace(end, unlessStarved(end, own)));
  if (ending === undefined) return { status: end.report.result === 'pass' ? 'passed' : 'skipped', failure: null };
  const { status, ruling, message, actual = message, atMs = end.nowMs, ...facts } = ending;
  const failure: RunFailure = {
    kind: courseTestPasses.kind,
    ...naming(courseTestPasses),
    message: shownLine(headlineOf(message), MESSAGE_CHARS_MAX),
    expected: `${test.name} passes`,
    actual: shownText(actual),
    hint: '',
    atMs: Math.round(atMs),
    event: end.events,
    stack: '',
    evidence: [],
    ...facts,
  };
  return ruling ? ruled({ status, failure }, ruling, { is: 'undecided', failure }) : { status, failure };
}

function buildEnding({ unbuilt }: Judged): Ending | undefined {
  if (unbuilt === undefined) return undefined;
  const { message, hint = '' } = unbuilt;
  const ruling = !isSubmissionError(unbuilt) && { ruling: 'broken-set-up' as const };
  return { status: 'failed', kind: 'build', rule: itBuilds.id, message, hint, ...ruling };
}

/** A failure that the test has reported counts, whatever limit the run meets afterwards. */
function limitEnding({ end, report }: BinaryEnd, { cpuS }: Judged): Ending | undefined {
  if (report.failure !== undefined) return undefined;
  if (end === 'process-limit' || end === 'disk-limit')
    return { status: 'crashed', kind: 'crash', cause: end, atMs: 0, event: 0, ...endedBy({ kind: end, ...CAPACITY }) };
  if (end !== 'stuck' && end !== 'out-of-cpu-time' && end !== 'out-of-memory') return undefined;
  const nowhere = { atMs: 0, event: 0, stack: '', evidence: [] };
  const [status, failure] = explainDeath(
    { kind: end, cpuS, stepCpuMs: STEP_CPU_MS },
    { property: courseTestPasses },
    nowhere,
  );
  return { status, ...failure, ...(end === 'stuck' && { hint: 'look for an endless loop' }) };
}

function testEnding(
  { end, report, goroutines, nowMs, realClock }: BinaryEnd,
  { name, isStudents }: Judged,
): Ending | undefined {
  const { result, isDone, failure, panic, exit } = report;
  if (failure !== undefined) return { status: 'failed', ...said(failure, `${name} has failed without a message`) };
  if (typeof end !== 'number') {
    const waiting = goroutines
      .split('\n\n')
      .filter((text) => /^testing\.tRunner\(/m.test(text) && !/^main\.main\(/m.test(text));
    const late = `${name} has not ended after ${Math.round(nowMs / 1_000)} s${realClock === undefined ? ' of virtual time' : ''}`;
    const message = end === 'asleep' ? 'all goroutines are asleep' : late;
    const own = waitingGoroutines(goroutines, isStudents);
    const stack = framesOf(waiting.join('\n'));
    const remarks = own.slice(0, STACKS_MAX).map((each) => remark({ kind: 'waiting-goroutines', goroutines: each }));
    return {
      status: 'timeout',
      kind: 'liveness',
      message,
      stack,
      hangsIn: placesOfHang(own, stack, isStudents),
      ...(remarks.length > 0 && { remarks }),
    };
  }
  const skipper = report.skippers?.find(isStudents);
  if (skipper !== undefined) return { status: 'failed', message: `the submission has skipped ${name}`, stack: skipper };
  const isTestersExit = exit?.isOfMain === true && !isStudents(exit.stack.split('\n', 1).join(''));
  if (end === 0 && isDone && result !== 'fail' && isTestersExit) return result ? undefined : absence(name);
  if (panic !== undefined && panic.process === undefined)
    return {
      status: 'crashed',
      kind: 'crash',
      observed: 'crash',
      thrown: shownText(panic.message),
      ...said(panic, ''),
    };
  const message = `the program exited with code ${end}${isDone ? ' after' : ' before'} the end of ${name}`;
  const words = exit && said(end === 0 ? { ...exit, message } : exit, message);
  return { status: 'failed', message, ...words, actual: message };
}

/** The student's functions that the test waits for. A test that has called none, as in MapReduce, goes by its own line. */
function placesOfHang(
  own: ReturnType<typeof waitingGoroutines>,
  testStack: string,
  isStudents: Judged['isStudents'],
): string[] {
  const frames = own.flatMap(({ task, stack }) => (task === 'background' ? [] : stack.split('\n').filter(isStudents)));
  const places =
    frames.length > 0 ? frames.map((frame) => frame.replaceAll(/:\d+/g, '')) : testStack.split('\n', 1).filter(Boolean);
  return [...new Set(places)].map((place) => digestOf(place));
}

/** A test that misses something in the sandbox may skip itself only there. */
function doubtfulSkip({ realClock, report: { lack, skippers } }: BinaryEnd): Ending | undefined {
  return realClock && lack && skippers
    ? { status: 'failed', ruling: 'lacking-call', message: 'the test was skipped' }
    : undefined;
}

function absence(name: string): Ending {
  const hint = isSubtest(name)
    ? 'the config has to name a subtest as `go test -v` prints it'
    : 'look at the build constraints of its file: tests are built for Linux, without tags';
  return { status: 'failed', ruling: 'broken-set-up', message: `Go finds no test ${name} in the package`, hint };
}

function said({ message, stack, atMs, event }: Complaint, otherwise: string): Omit<Ending, 'status'> {
  return { message: message || otherwise, stack, atMs, event };
}

/** Adds what the tester cannot see: the panic of a server's process, or else goroutines that are stuck. */
function withCause({ report: { panic }, diagnostics }: BinaryEnd, ending: Ending | undefined): Ending | undefined {
  if (ending === undefined) return undefined;
  const stacks = (title: string, stack: string) => [ending.stack, title, stack].filter(Boolean).join('\n');
  if (panic?.process !== undefined) {
    const actual = `the process ${panic.process.split(' ', 1)} has ended with ${panic.message}`;
    return {
      ...ending,
      actual,
      thrown: shownText(panic.message),
      stack: stacks(PANIC_TITLE, panic.stack),
    };
  }
  const stall = diagnostics.find(({ kind }) => kind === 'standstill');
  if (stall === undefined) return ending;
  const actual = `${stall.message}: ${stall.actual}`;
  // Without a title, the frames of a loop would seem to continue the tester's stack.
  const title = stall.stack.startsWith('goroutine ') ? '' : 'goroutine that is stuck';
  return { ...ending, actual, cause: 'deadlock', hint: shownText(stall.hint), stack: stacks(title, stall.stack) };
}

function excused({ report: { lack, panic } }: BinaryEnd, ending: Ending | undefined): Ending | undefined {
  if (ending !== undefined && panic?.isOurs)
    return { status: 'crashed', ruling: 'our-panic', kind: 'harness', ...ourPanic(panic.message) };
  if (ending === undefined || lack === undefined) return ending;
  return {
    ...ending,
    ruling: 'lacking-call',
    property: SIMULATED_CALLS,
    statement: 'the simulated machine has everything that the test uses',
    message: `the test used ${lack}, which labs lacks; later: ${ending.message}`,
    hint: 'this may be no mistake of yours. To get a verdict, do without it, or run `go test`',
  };
}

/** A test that has waited for a core may have missed a deadline although its code is correct. */
function unlessStarved(end: BinaryEnd, ending: Ending): Ending {
  if (!end.isStarved || isCutOff(end) || ending.kind === 'build' || ending.ruling) return ending;
  return {
    ...ending,
    ruling: 'busy-machine',
    property: IDLE_MACHINE,
    statement: 'on the real clock, a test gets a core when it needs one',
    message: `the machine was too busy for a verdict on the real clock: ${ending.message}`,
    hint: 'this may be no mistake of yours: repeat the command when the machine is idle',
  };
}

function withRace({ races }: BinaryEnd, ending: Ending): Ending {
  const race = races[0]?.race;
  if (race === undefined || race === BLIND) return ending;
  const { message, actual = '', stack = '' } = describeRace(race);
  return {
    ...ending,
    remarks: [...(ending.remarks ?? []), remark({ kind: 'also-race', race: message, accesses: actual, stack })],
  };
}

function raceEnding({ races }: BinaryEnd): Ending | undefined {
  const race = races[0]?.race;
  if (race !== BLIND) return race && describeRace(race);
  const hint = '`labs doctor` says which versions of Go work';
  return {
    status: 'failed',
    ruling: 'broken-set-up',
    message: 'the race detector does not work with this version of Go',
    hint,
  };
}

function describeRace(race: DataRace): Ending {
  const { variable } = race;
  const pair = blamedFirst(race);
  const ending: Ending = {
    status: 'failed',
    ...naming(noDataRace),
    statement: 'with -race, a data race fails a test',
    message: `a data race${variable && ` on ${variable}`}`,
  };
  // One access of a race writes, so the detector's text is missing.
  if (!pair.some(({ isWrite }) => isWrite))
    return { ...ending, actual: 'Go’s detector has reported it, but that output was discarded' };
  return {
    ...ending,
    actual: `one goroutine ${describeAccess(pair[0], variable || 'some memory')}, and another one ${describeAccess(pair[1], 'it')}`,
    hint: raceAdvice(pair),
    stack: pair
      .flatMap((each) => [`goroutine ${each.goroutine} ${describeAccess(each, 'it')}`, ...each.frames, each.start])
      .join('\n'),
  };
}
