import { HarnessBug } from '../../base/assert.ts';
import type { MachineEnd } from '../../harness/nodes/go/machine/machine.ts';
import { type Exchange, WorkerProcess } from '../worker-process.ts';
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

/** Runs test binaries in a worker process, and starts another one when the watchdog has ended it. */
export class BinaryRunner {
  #worker: WorkerProcess | undefined;
  #isClosed = false;

  async run({ run, findProgram, onOutput }: BinaryTask): Promise<BinaryEnd> {
    this.#worker ??= new WorkerProcess({ memoryMb: MEMORY_MB, consoleFd: undefined, script: 'go-test/go-worker.cjs' });
    const worker = this.#worker;
    let next: ToGoWorker = { type: 'run', run };
    for (;;) {
      const outcome: Exchange<FromGoWorker> = await worker.exchange<FromGoWorker>(next);
      if ('death' in outcome) {
        this.#worker = undefined;
        if (outcome.death.report === undefined && !this.#isClosed) throw new HarnessBug(outcome.death.description);
        return { end: 'stuck', nowMs: 0, diagnostics: [], races: [], servers: [], goroutines: '' };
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
