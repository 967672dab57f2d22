import { type BLIND, type DataRace, racesIn } from '../../../../harness/nodes/data-race.ts';
import { RaceWatch } from '../races/race-watch.ts';
import { type Executable, GoProcess, type Surroundings } from './go-process.ts';

/** A data race in a process; `blind`: the detector does not work with its program. */
export interface ProcessRace {
  race: DataRace | typeof BLIND;
  /** Undefined for the first process. */
  process: string | undefined;
}

/** The race detectors of a machine's processes. */
export class MachineRaces {
  readonly found: ProcessRace[] = [];
  readonly #watch = new RaceWatch();
  readonly #surroundings: Surroundings;
  /** Programs that never boot, and know the functions and lines of their module. */
  readonly #interpreters = new Map<Executable, GoProcess>();

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings;
  }

  /** Begins to watch a process before its boot. */
  watch(pid: number, process: GoProcess): void {
    const { command } = process;
    const startSpare = () => {
      const spare = new GoProcess(
        { ...command, print: () => {}, report: () => false },
        { pid, seed: 'spare' },
        this.#surroundings,
      );
      spare.startRuntime(0);
      return spare;
    };
    const describeFrames = (numbers: string) => {
      const interpreter = this.#interpreters.get(command.executable) ?? startSpare();
      this.#interpreters.set(command.executable, interpreter);
      return interpreter.describeFrames(numbers);
    };
    this.#watch.onBoot(pid);
    this.#watch.watch(pid, process, { startSpare, describeFrames });
  }

  /** Takes the races of a process that ends. */
  collect(pid: number, process: string | undefined): void {
    this.found.push(...racesIn(this.#watch.takeNotes(pid)).map((race) => ({ race, process })));
    this.#watch.forget(pid);
  }

  close(): void {
    for (const interpreter of this.#interpreters.values()) interpreter.leave();
  }
}
