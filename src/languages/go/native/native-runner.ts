import { assert } from '../../../base/assert.ts';
import { confinesNativeCode, type Sandbox } from '../../../base/sandbox/sandbox.ts';
import { shareCores } from '../../../base/share-cores.ts';
import { isCutOff } from '../go-test/judge-original.ts';
import { type BinaryEnd, type BinaryRun, type BinaryTask, killed } from '../go-test/messages.ts';
import { recordOfPrints } from '../noted-run/noted-prints.ts';
import type { Print } from '../wasm/machine/test-reports.ts';
import { RunFolder } from './run-folder.ts';
import { runProcesses } from './run-processes.ts';

interface Attempt {
  end: BinaryEnd;
  prints: readonly Print[];
  /** The reason why the run does not count, and the real clock has to decide. */
  realClock?: string;
}

/** A test starts again for each program that it turns out to need. */
const STARTS_MAX = 40;
/** A path of the module that can be the name of a file. */
const PROGRAM_PATH = /^\/src\/[^\0]+$/;
const NAME_BYTES_MAX = 255;

/** Runs native test binaries, one at a time: on the virtual clock, and as plain Go on the real one where that cannot serve. */
export class NativeRunner {
  readonly #sandbox: Sandbox | undefined;
  readonly #closing = new AbortController();
  readonly #folders: { virtual?: RunFolder; real?: RunFolder } = {};
  #isRunning = false;

  constructor(sandbox: Sandbox | undefined) {
    this.#sandbox = sandbox;
  }

  async run(task: BinaryTask): Promise<BinaryEnd> {
    assert(this.#sandbox === undefined || confinesNativeCode(this.#sandbox), 'the sandbox confines native code');
    this.#isRunning = true;
    try {
      const virtual = task.run.hasRealClock ? undefined : await this.#runVirtually(task);
      const realClock = virtual === undefined ? 'the config or --real-clock asks for it' : virtual.realClock;
      // Plain Go has no holds, so it cannot replace a run that is made only for their sake.
      const needsHolds = task.run.holds !== undefined && (task.run.trial ?? task.run.judged) !== undefined;
      const staysVirtual = realClock === undefined || needsHolds || isOfTracedBuild(task.run);
      if (virtual && !staysVirtual) task.onRealClock?.(realClock);
      const { end, prints } = virtual && staysVirtual ? virtual : await this.#runPlain(task);
      for (const print of prints) task.onPrint(print);
      if (task.run.records !== undefined) end.record ??= recordOfPrints(prints, end.nowMs);
      return realClock === undefined
        ? { ...end, ignoresFiles: !this.#folderFor(task.run).hasFiles }
        : { ...end, realClock };
    } finally {
      this.#isRunning = false;
      if (this.#closing.signal.aborted) this.close();
    }
  }

  close(): void {
    this.#closing.abort();
    if (!this.#isRunning) for (const folder of Object.values(this.#folders)) folder.close();
  }

  async #runPlain(task: BinaryTask): Promise<Attempt> {
    const folder = this.#folderFor({ ...task.run, hasRealClock: true });
    const plain = await task.buildPlain(folder.moduleRoot);
    // The error of the build is the verdict.
    if (plain === undefined) return { end: killed('stuck'), prints: [] };
    const { codePath, programs = [], findProgram } = plain;
    folder.addTests(codePath);
    for (const path of programs) {
      const program = await findProgram(path);
      if ('codePath' in program) folder.addProgram(path, program.codePath);
    }
    return this.#attempt({ ...task, findProgram }, { hasRealClock: true });
  }

  async #runVirtually(task: BinaryTask): Promise<Attempt> {
    this.#folderFor(task.run).addTests(task.run.codePath);
    const first = await this.#attempt(task, {});
    const { end, report, races, digest } = first.end;
    if (end === 'out-of-cpu-time' && task.run.seeksRaces)
      return { ...first, realClock: 'the race detector was too slow for the virtual clock' };
    if (first.realClock !== undefined || isCutOff(first.end) || task.run.trial || isOfTracedBuild(task.run))
      return first;
    if (end === 0 && races.length === 0)
      return report.skippers === undefined
        ? first
        : { ...first, realClock: 'the test was skipped on the virtual clock' };
    // The replay also notes who holds which lock.
    const again = await this.#attempt(task, { places: true, records: undefined });
    if (isCutOff(again.end)) return first;
    if (again.end.digest !== digest || again.end.end !== end)
      return { ...first, realClock: 'a failure on the virtual clock did not replay' };
    const { diagnostics, goroutines, servers } = again.end;
    return { ...first, end: { ...first.end, diagnostics, goroutines, servers } };
  }

  async #attempt(task: BinaryTask, changes: Partial<BinaryRun>): Promise<Attempt> {
    const run = { ...task.run, ...changes };
    const { signal } = this.#closing;
    const place = { folder: this.#folderFor(run), sandbox: this.#sandbox, signal, onProgress: task.onProgress };
    const use = !run.hasRealClock ? 'computing' : this.#sandbox?.hasBubblewrap ? 'timed' : 'timed-alone';
    for (let starts = 1; ; starts++) {
      const outcome = await shareCores(use, async () => (signal.aborted ? undefined : runProcesses(run, place)));
      if (outcome === undefined || signal.aborted) return { end: killed('stuck'), prints: [] };
      const { restart, output } = outcome.heard;
      const attempt = { end: outcome.end, prints: output.prints };
      if (restart === undefined || starts === STARTS_MAX) return attempt;
      if ('realClock' in restart) return { ...attempt, ...restart };
      if ('needsFiles' in restart) place.folder.hasFiles = true;
      else if (!PROGRAM_PATH.test(restart.program) || Buffer.byteLength(restart.program) > NAME_BYTES_MAX)
        return attempt;
      else {
        const program = await task.findProgram(restart.program);
        // The error of its build is the verdict.
        if ('isBroken' in program) return { ...attempt, end: killed('stuck') };
        place.folder.addProgram(restart.program, 'codePath' in program ? program.codePath : undefined);
      }
    }
  }

  #folderFor(run: BinaryRun): RunFolder {
    const clock = run.hasRealClock ? 'real' : 'virtual';
    const last = this.#folders[clock];
    if (last?.module === run.module && last.codePath === run.codePath) return last;
    last?.close();
    this.#folders[clock] = new RunFolder(run, this.#sandbox);
    return this.#folders[clock];
  }
}

/** Such a run gives no verdict, so it is neither repeated nor left to the real clock. */
function isOfTracedBuild({ records }: BinaryRun): boolean {
  return records === 'steps' || records === 'calls';
}
