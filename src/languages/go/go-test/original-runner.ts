import { availableParallelism } from 'node:os';
import { sep } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import type { WorkerSource } from '../../../runner/execution/idle-workers.ts';
import type { RunProgress } from '../../../runner/execution/run-progress.ts';
import type { Bounds } from '../../../runner/execution/work.ts';
import { digestOf } from '../../../runner/submission/cache.ts';
import { concernsOneLab } from '../../../runner/verdict/build-errors.ts';
import { type Companions, functionOf, isSubtest, USUAL_TIMEOUT_MS } from '../../../testkit/lab-test/original.ts';
import type { Originals } from '../build/go-test/originals.ts';
import { patternOf, TESTER_SETTINGS, testArguments } from '../build/go-test/test-arguments.ts';
import { recordOfPrints } from '../noted-run/noted-prints.ts';
import type { Print } from '../wasm/machine/test-reports.ts';
import { openCalls } from '../wasm/read-goroutines.ts';
import { BinaryRunner } from './binary-runner.ts';
import { isCutOff, judgeOriginal, type OriginalRun } from './judge-original.ts';
import { type BinaryEnd, type BinaryRun, type BinaryTask, killed, type RunLimits, type TestEnd } from './messages.ts';
import { PlainPackage } from './plain-package.ts';
import { SandboxedWorker } from './sandboxed-worker.ts';
import { type RunOnce, traceNatively } from './trace-natively.ts';

export interface OriginalRequest extends Pick<BinaryRun, 'holds' | 'trial'> {
  /** The test's function, or one of its subtests. */
  name: string;
  seed: number;
  /** Virtual time; absent: the ten minutes of `go test`. */
  timeoutMs?: number | undefined;
  /** True if the staff ask for the real clock. Only the native machine has one. */
  hasRealClock?: boolean | undefined;
  /** Note who holds which lock from the start? Otherwise a failure with a waiting goroutine runs twice. */
  places?: boolean | undefined;
  records?: BinaryRun['records'];
  bounds?: Pick<Bounds, 'known' | 'mayEndEarly' | 'tracedEventsMax' | 'onlyReadings' | 'limitMs'> | undefined;
  /** Look for data races, to tell them beside a failure? That needs an instrumented module, and changes no verdict. */
  seeksRaces?: boolean | undefined;
  /** Variables for trusted code. Code in a sandbox gets none. */
  env?: Readonly<Record<string, string>> | undefined;
}

interface Execution {
  end: BinaryEnd;
  prints: Print[];
  /** The error of a build that the run has asked for. */
  unbuilt?: LabsError | undefined;
}

export interface RunnerOptions extends Pick<BinaryTask, 'onRealClock'> {
  /** Absent: code runs with the rights of this process. */
  sandbox?: Sandbox | undefined;
  limits: RunLimits;
  workers?: WorkerSource | undefined;
  onProgress?: (progress: RunProgress) => void;
}

/** The output is kept in pages of this size, and only the last two stay. */
const KEPT = { chars: 2_000_000, prints: 50_000 } as const;

/** Runs the tests of a hand-out for one submission, one at a time. */
export class OriginalRunner {
  readonly #runner: BinaryRunner;
  readonly #options: RunnerOptions;
  #isClosed = false;

  constructor(options: RunnerOptions) {
    const { sandbox, limits, workers } = options;
    this.#runner = new BinaryRunner(
      sandbox ? { sandbox, startWorker: () => new SandboxedWorker(sandbox, limits) } : { workers },
    );
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** @throws LabsError when this machine cannot run the test. */
  async run(built: Originals, given: OriginalRequest): Promise<OriginalRun> {
    const { limitMs } = given.bounds ?? {};
    const request = limitMs === undefined ? given : { ...given, trial: { listsHolds: false, limitMs } };
    if (request.records === 'steps' && built.machine === 'native') return this.#runTraced(built, request);
    const originals = request.records === 'steps' ? await built.withHooks() : built;
    const first = await this.#runOnce(originals, request);
    const unrecorded = { ...request, records: undefined, seeksRaces: false };
    if (request.records !== undefined && isCutOff(first.end)) {
      // A record takes time and memory, which must not decide the verdict.
      const plain = await this.run(originals, unrecorded);
      if (request.records === 'steps' && !isCutOff(plain.end))
        return this.run(originals, { ...unrecorded, records: 'events' });
      return { ...plain, end: { ...plain.end, record: recordOfPrints(plain.prints, plain.virtualMs) } };
    }
    const isUnplaced = first.end.diagnostics.some(({ kind }) => kind === 'unplaced');
    if (first.failure === null || !isUnplaced || request.trial || isCutOff(first.end)) return first;
    const placed = await this.#runOnce(originals, { ...request, records: undefined, places: true });
    return placed.digest === first.digest ? { ...placed, end: { ...placed.end, record: first.end.record } } : first;
  }

  /** A traced build gives no verdict. Its record counts only if it has made the same run as the usual build. */
  async #runTraced(usual: Originals, request: OriginalRequest): Promise<OriginalRun> {
    const { known: given, mayEndEarly = false, tracedEventsMax, onlyReadings } = request.bounds ?? {};
    if (usual.isTraced && onlyReadings) return this.#runOnce(usual, { ...request, records: 'calls' });
    if (usual.isTraced && given === undefined) return this.#runOnce(usual, request);
    const plain = given ? undefined : await this.run(usual, { ...request, records: undefined });
    const withRecord = (run: OriginalRun, record: BinaryEnd['record']) => ({ ...run, end: { ...run.end, record } });
    if (plain && (plain.realClock !== undefined || isCutOff(plain.end)))
      return withRecord(plain, recordOfPrints(plain.prints, plain.virtualMs));
    const traced = this.#options.sandbox ? undefined : await usual.traced();
    const runOnce: RunOnce = (build, changes) => this.#runOnce(build, { ...request, ...changes });
    const known = given ?? plain;
    const run =
      traced && known && (await traceNatively({ usual, traced }, { known, mayEndEarly, tracedEventsMax }, runOnce));
    return run ? withRecord(plain ?? run, run.end.record) : this.run(usual, { ...request, records: 'events' });
  }

  /** Runs tests of a package as plain Go. */
  runTogether(
    originals: Originals,
    companions: Companions,
    request: Omit<OriginalRequest, 'name'>,
  ): Promise<Map<string, OriginalRun>> {
    const { timeoutMs = USUAL_TIMEOUT_MS, records } = request;
    const plain = { ...request, hasRealClock: true };
    return new PlainPackage(originals, companions, {
      alone: (name, limitMs) => this.#runOnce(originals, { ...plain, name, timeoutMs: Math.min(timeoutMs, limitMs) }),
      unstarted: (name) => this.#judge(originals, name, { end: killed('timeout'), prints: [] }),
      together: async (chosen, together) => {
        const allMs = (together.graded.length + together.ungraded.length) * timeoutMs;
        const args = testArguments(patternOf(chosen), allMs, availableParallelism());
        const whole = await this.#execute(originals, { ...plain, name: '' }, { args, together });
        if (whole.unbuilt !== undefined) return undefined;
        const { realClock = '' } = whole.end;
        const executionOf = ({ end, prints }: TestEnd) => ({
          end: { ...end, realClock, record: records && recordOfPrints(prints, end.nowMs) },
          prints,
        });
        return { end: whole.end, judge: (name, own) => this.#judge(originals, name, own ? executionOf(own) : whole) };
      },
    }).run();
  }

  async #runOnce(originals: Originals, request: OriginalRequest): Promise<OriginalRun> {
    return this.#judge(originals, request.name, await this.#execute(originals, request));
  }

  async #execute(
    originals: Originals,
    request: OriginalRequest,
    several?: Pick<BinaryRun, 'args' | 'together'>,
  ): Promise<Execution> {
    const { name, seed, timeoutMs = USUAL_TIMEOUT_MS, places = false, env, bounds: _, ...options } = request;
    const { codePath, module, folder, isRace, machine } = originals;
    const tail = new Tail();
    let unbuilt: LabsError | undefined;
    const refuse = (error: unknown) => {
      if (!concernsOneLab(error)) throw error;
      const message = error.message.replaceAll(shownPath(originals.root) + sep, '');
      unbuilt ??= new LabsError(error.code, message, { hint: error.hint ?? '' });
      return { refusal: 'the program does not build', isBroken: true } as const;
    };
    const end = await this.#runner.run({
      run: {
        ...options,
        machine,
        codePath,
        module,
        folder,
        args: testArguments(patternOf([name]), timeoutMs),
        env: { ...(!this.#options.sandbox && env), HOME: '/var/tmp', ...TESTER_SETTINGS },
        seed: `${seed}/${name}`,
        limitMs: timeoutMs,
        places,
        seeksRaces: isRace || (machine === 'wasm' && request.seeksRaces === true),
        judged: functionOf(name),
        ...(isSubtest(name) && { subtest: name }),
        limits: this.#options.limits,
        ...several,
      },
      findProgram: (path) => originals.findProgram(path).catch(refuse),
      buildPlain: async (root) => {
        const plain = await originals.asPlain(root).catch(refuse);
        if ('refusal' in plain) return undefined;
        const findProgram = (path: string) => plain.findProgram(path).catch(refuse);
        return { codePath: plain.codePath, findProgram, programs: several ? await plain.buildNamed() : [] };
      },
      onPrint: (print) => tail.add(print),
      onRealClock: this.#options.onRealClock,
      onProgress: (virtualMs, goroutines) =>
        this.#options.onProgress?.({
          virtualMs,
          openCall: async () => describeOpenCall(await goroutines(), originals),
        }),
    });
    return { end, prints: tail.prints, unbuilt };
  }

  #judge(originals: Originals, name: string, { end, prints, unbuilt }: Execution): OriginalRun {
    const { isRace } = originals;
    const isStudents = (frame: string) => originals.isStudents(frame);
    const { nowMs, events, digest, report, realClock } = end;
    const verdict = judgeOriginal(end, { name, cpuS: this.#options.limits.cpuS, isRace, isStudents, unbuilt });
    const counts = isCutOff(end)
      ? { virtualMs: 0, events: 0, digest: digestOf(`${end.end}`) }
      : { virtualMs: Math.round(nowMs), events, digest: digestOf(digest, `${end.end} ${report.result}`) };
    return {
      ...verdict,
      ...counts,
      ...(realClock !== undefined && { realClock, events: 0, digest: digestOf(verdict.status) }),
      prints,
      end,
    };
  }

  close(): void {
    this.#isClosed = true;
    this.#runner.close();
  }
}

class Tail {
  #older: Print[] = [];
  #newer: Print[] = [];
  #chars = 0;

  get prints(): Print[] {
    return [...this.#older, ...this.#newer];
  }

  add(print: Print): void {
    const text = print.text.slice(-KEPT.chars);
    if (this.#chars + text.length > KEPT.chars || this.#newer.length === KEPT.prints)
      [this.#older, this.#newer, this.#chars] = [this.#newer, [], 0];
    this.#newer.push({ ...print, text });
    this.#chars += text.length;
  }
}

/** A dump does not tell when a call began, so of several calls, this describes that of the oldest goroutine. */
function describeOpenCall(dump: string, originals: Originals): string | undefined {
  const [first, ...others] = openCalls(dump, (frame) => originals.isStudents(frame));
  if (first === undefined) return undefined;
  const { frames } = originals.stackMap(originals.root).mapStack(first.join('\n'));
  const [callee, caller] = frames.map((frame) => frame.replace(/^\s*at /, ''));
  const more = others.length === 0 ? '' : '; other calls are open, too';
  return callee && caller && `${caller} is waiting for its call of ${callee}${more}`;
}
