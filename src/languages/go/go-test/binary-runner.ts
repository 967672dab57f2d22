import { HarnessBug } from '../../../base/assert.ts';
import { MachineTrouble } from '../../../base/machine-trouble.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import type { WorkerSource } from '../../../runner/execution/idle-workers.ts';
import {
  type Exchange,
  WORKERS_MAX,
  type Worker,
  type WorkerDeath,
  WorkerProcess,
} from '../../../runner/execution/worker-process.ts';
import { NativeRunner } from '../native/native-runner.ts';
import type { Print, TestReport } from '../wasm/machine/test-reports.ts';
import { type BinaryEnd, type BinaryTask, type FromGoWorker, killed, type ToGoWorker } from './messages.ts';

/** The memory of the Go programs is not a part of the worker's heap. */
const TRUSTED = { memoryMb: 2_048, script: 'go-worker.cjs' } as const;

type GoWorker = Worker & { readonly isWornOut?: boolean };

type Death = WorkerDeath & { failed: TestReport | undefined };

interface RunnerOptions {
  /** For native binaries. Absent: they run with the rights of this process. */
  sandbox?: Sandbox | undefined;
  startWorker?: () => GoWorker;
  /** Lends the first worker, which may have V8's optimised code of Go's library from an earlier command. */
  workers?: WorkerSource | undefined;
}

/** Runs test binaries on their machine. WebAssembly runs in a worker process, which is replaced when it has ended. */
export class BinaryRunner {
  readonly #startWorker: () => GoWorker;
  readonly #native: NativeRunner;
  #worker: GoWorker | undefined;
  #source: WorkerSource | undefined;
  #isClosed = false;

  constructor({ startWorker, workers, sandbox }: RunnerOptions = {}) {
    this.#native = new NativeRunner(sandbox);
    this.#source = workers;
    this.#startWorker = startWorker ?? (() => new WorkerProcess({ ...TRUSTED, consoleFd: undefined }));
  }

  /** @throws MachineTrouble when the machine cannot run the binary. */
  async run(task: BinaryTask): Promise<BinaryEnd> {
    if (task.run.machine === 'native') return this.#native.run(task);
    if (this.#worker?.isWornOut) this.#dropWorker();
    let toldChars = 0;
    for (let workers = 1; ; workers++) {
      // A run with the same seed prints the same, so its output goes on where that of an interrupted one has ended.
      let chars = 0;
      const onPrint = (print: Print) => {
        chars += print.text.length;
        if (chars > toldChars) task.onPrint({ ...print, text: print.text.slice(toldChars - chars) });
        toldChars = Math.max(toldChars, chars);
      };
      const isBorrowed = this.#source !== undefined;
      const isReused = this.#worker !== undefined;
      const outcome = await this.#attempt({ ...task, onPrint }).catch((error: unknown) => {
        this.#dropWorker();
        throw error;
      });
      if (!('end' in outcome) || outcome.end === 'out-of-memory') this.#dropWorker();
      if ('end' in outcome) return outcome;
      if (outcome.report !== undefined || this.#isClosed)
        return killed(outcome.report?.death.kind ?? 'stuck', outcome.failed);
      // The background process may be gone.
      if (isBorrowed) continue;
      // An earlier run may have used up the memory.
      if ((outcome.isInterrupted && workers < WORKERS_MAX) || (outcome.isOutOfMemory && isReused)) continue;
      if (outcome.trouble !== undefined) throw new MachineTrouble(outcome.trouble);
      if (outcome.isOutOfMemory) return killed('out-of-memory', outcome.failed);
      throw new HarnessBug(outcome.description);
    }
  }

  async #attempt({ run, findProgram, onPrint, onProgress }: BinaryTask): Promise<BinaryEnd | Death> {
    const worker = (this.#worker ??=
      this.#source?.take({ ...TRUSTED, key: '', code: run.folder }) ?? this.#startWorker());
    let next: ToGoWorker = { type: 'run', run };
    let failed: TestReport | undefined;
    let tellGoroutines: ((dump: string) => void) | undefined;
    const askGoroutines = () =>
      new Promise<string>((resolve) => {
        tellGoroutines = resolve;
      });
    for (;;) {
      const outcome: Exchange<FromGoWorker> = await worker.exchange<FromGoWorker>(next);
      if ('death' in outcome) return { ...outcome.death, failed };
      const { prints, needs, end, virtualMs, goroutines }: FromGoWorker = outcome.message;
      for (const print of prints) onPrint(print);
      failed ??= outcome.message.failed;
      if (end !== undefined) return end;
      if (goroutines !== undefined) tellGoroutines?.(goroutines);
      if (virtualMs !== undefined) onProgress?.(virtualMs, askGoroutines);
      next = {
        type: 'go-on',
        wantsGoroutines: tellGoroutines !== undefined,
        ...(needs !== undefined && { program: await findProgram(needs) }),
      };
    }
  }

  #dropWorker(): void {
    this.#worker?.close();
    this.#worker = undefined;
    this.#source = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#native.close();
    this.#worker?.close();
  }
}
