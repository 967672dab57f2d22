import { HarnessBug } from '../../base/assert.ts';
import { MachineTrouble } from '../../base/machine-trouble.ts';
import type { MachineEnd } from '../../harness/nodes/go/machine/machine.ts';
import { type Exchange, WORKERS_MAX, type WorkerDeath, WorkerProcess } from '../worker-process.ts';
import type { BinaryRun, FoundProgram, FromGoWorker, ToGoWorker } from './messages.ts';

/** Heap of a worker. The memory of the Go programs is not a part of it. */
const MEMORY_MB = 2_048;

export interface BinaryTask {
  run: BinaryRun;
  /** Builds the program at a path of the simulated machine. */
  findProgram(path: string): Promise<FoundProgram>;
  onOutput(text: string): void;
}

/** `stuck`: the watchdog has ended code that never let the clock go on. */
export type BinaryEnd = Omit<MachineEnd, 'end'> & { end: MachineEnd['end'] | 'stuck' };

/** Runs test binaries in a worker process, and starts another one when it has ended. */
export class BinaryRunner {
  #worker: WorkerProcess | undefined;
  #isClosed = false;

  /** @throws MachineTrouble when the machine cannot run the binary. */
  async run(task: BinaryTask): Promise<BinaryEnd> {
    let toldChars = 0;
    for (let workers = 1; ; workers++) {
      // A run with the same seed prints the same, so its output goes on where that of an interrupted one has ended.
      let chars = 0;
      const onOutput = (text: string) => {
        chars += text.length;
        if (chars > toldChars) task.onOutput(text.slice(toldChars - chars));
        toldChars = Math.max(toldChars, chars);
      };
      const outcome = await this.#attempt({ ...task, onOutput });
      if ('end' in outcome) return outcome;
      if (outcome.report !== undefined || this.#isClosed)
        return { end: 'stuck', nowMs: 0, diagnostics: [], races: [], servers: [], goroutines: '' };
      if (outcome.isInterrupted && workers < WORKERS_MAX) continue;
      throw outcome.trouble === undefined ? new HarnessBug(outcome.description) : new MachineTrouble(outcome.trouble);
    }
  }

  async #attempt({ run, findProgram, onOutput }: BinaryTask): Promise<MachineEnd | WorkerDeath> {
    this.#worker ??= new WorkerProcess({ memoryMb: MEMORY_MB, consoleFd: undefined, script: 'go-test/go-worker.cjs' });
    const worker = this.#worker;
    let next: ToGoWorker = { type: 'run', run };
    for (;;) {
      const outcome: Exchange<FromGoWorker> = await worker.exchange<FromGoWorker>(next);
      if ('death' in outcome) {
        this.#worker = undefined;
        return outcome.death;
      }
      const { output, needs, end }: FromGoWorker = outcome.message;
      if (output !== '') onOutput(output);
      if (end !== undefined) return end;
      next = { type: 'go-on', ...(needs !== undefined && { program: await findProgram(needs) }) };
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#worker?.close();
  }
}
