import { HarnessBug } from '../../../base/assert.ts';
import type { Bundle } from '../../../harness/nodes/bundle.ts';
import { LOADS_PLUGINS, NOTICE_LEVEL } from '../../../harness/nodes/diagnostic.ts';
import { EFFECT } from '../../../harness/nodes/effects/format.ts';
import type { Host, RunningLine } from '../../../harness/nodes/host.ts';
import { OUT_OF_MEMORY } from '../../../harness/nodes/out-of-buffers.ts';
import { type BootConfig, EVENT, killEvent, type NodeEvent, STANDALONE } from '../../../harness/nodes/protocol.ts';
import { codeNote } from '../../../harness/nodes/variables/code-note.ts';
import { startNote } from '../../../harness/nodes/variables/start-note.ts';
import { readCodeMap } from '../release/layouts/code-map.ts';
import { BusyLoops } from './busy-loops.ts';
import { workingFolderOf } from './files/folder-section.ts';
import { type ClockMaker, GoClock } from './go-clock.ts';
import { InstancePool } from './go-instance.ts';
import { GoProgram } from './go-program.ts';
import { GO_RUNTIME } from './go-runtime.ts';
import { JS_GLOBAL } from './js-global.ts';
import { JsValues } from './js-values.ts';
import { GARBAGE_BYTES } from './library-switches.ts';
import { GO_NODES_BYTES } from './node-memory.ts';
import type { ProgramImage } from './program-image.ts';
import { RaceWatch } from './races/race-watch.ts';
import { Stacks } from './races/stacks.ts';
import { CounterCopies, SharedCounters } from './shared-counters.ts';
import { GoWatcher } from './variables/go-watcher.ts';
import { openModule } from './wasm-sections.ts';
import { compileModule, type WasmModule } from './web-assembly.ts';

/**
 * Settings of Go's own collector, which runs only where the patch `collector` is off or does not fit. Go then collects when
 * the limit is reached, not at every megabyte.
 */
export const GO_SETTINGS = { GOGC: 'off', GOMEMLIMIT: '32MiB' } as const;

/**
 * The same for standalone programs. Some hold hundreds of megabytes: with a limit, Go would do nothing but collect. Stacks
 * begin with the size that `src/languages/go/guest/maelstrom` sets, and never shrink: each message would make them grow again.
 */
const STANDALONE_SETTINGS = { GOGC: '200', GODEBUG: 'adaptivestackstart=0,gcshrinkstackoff=1' } as const;

/** Go's linker keeps this type's name only if reachable code uses a plugin's symbol. `plugin.Open` is inlined, and may leave no trace. */
const PLUGIN_TYPE = '*plugin.Symbol';

/** A program that is ready to run as often as there are nodes. */
interface ReadyProgram {
  image: ProgramImage;
  /** The state before Go's runtime has started. */
  first: ProgramImage;
  /** Clerks have instances of their own, which stay small. */
  servers: InstancePool;
  clerks: InstancePool;
  loadsPlugins: boolean;
}

const ready = new WeakMap<Bundle, ReadyProgram>();

/** A bundle's module, and the state before Go's runtime has started. */
export function unstartedProgram(bundle: Bundle): { module: WasmModule; pool: InstancePool; first: ProgramImage } {
  const { code, data } = openModule(Buffer.from(bundle.code, 'latin1'));
  const module = compileModule(code);
  const values = new JsValues(JS_GLOBAL);
  const pool = new InstancePool(module, readCodeMap(code), workingFolderOf(bundle.code));
  const instance = pool.take();
  const first = { memory: data, memoryBytes: 0, globals: instance.globals, values, mailbox: 0 };
  pool.giveBack(instance);
  return { module, pool, first };
}

/**
 * The clocks of a node. A tester starts one process after the other, so servers that boot together begin some milliseconds
 * apart: the first 33 each in another one.
 */
function clockOf(config: BootConfig, nodeId: number): ClockMaker {
  const startMs = config.nowMs + (isClerk(config) ? 0 : (4 * nodeId) % 33);
  return (random) => new GoClock(config.seed, random.int(0, 999_999), startMs);
}

/** Go's runtime starts once in a process, the same in each; all nodes go on from there. */
function readyProgram(bundle: Bundle, config: BootConfig): ReadyProgram {
  let program = ready.get(bundle);
  if (program === undefined) {
    const { module, pool, first } = unstartedProgram(bundle);
    const started = new GoProgram(pool, first, 'start', clockOf({ ...config, seed: 'start', nowMs: 0 }, 0));
    started.start({ ...bundle.env, ...GO_SETTINGS });
    const { map, folder } = pool;
    const [servers, clerks] = [new InstancePool(module, map, folder), new InstancePool(module, map, folder)];
    program = { image: started.image(), first, servers, clerks, loadsPlugins: bundle.code.includes(PLUGIN_TYPE) };
    ready.set(bundle, program);
  }
  return program;
}

/** A standalone program starts a runtime of its own: libraries for ids draw random numbers before the image is made. */
function startAlone(
  { servers, first }: ReadyProgram,
  { seed, options }: BootConfig,
  own: Bundle['env'],
  clock: ClockMaker,
): GoProgram {
  const program = new GoProgram(servers, first, seed, clock);
  program.clock.isStandalone = true;
  const { args, env } = options as { args?: string[]; env?: Record<string, string> };
  program.start({ ...own, ...env, ...STANDALONE_SETTINGS }, args);
  return program;
}

/** A clerk whose constructor has not returned yet. */
interface Unmade {
  config: BootConfig;
  /** The test's calls so far. The program that makes clerks never sees them. */
  calls: NodeEvent[];
}

/**
 * Runs the nodes of a submission in Go, each as a program of its own.
 *
 * Clerks are made together and work apart. One program, the maker, runs all their constructors, because solutions number
 * their clerks with a variable of the package. Each clerk then goes on in a copy of the maker, so that it learns of the
 * others' operations only from the servers.
 */
export class GoHost implements Host {
  readonly isGo = true;
  readonly runtime = GO_RUNTIME;
  readonly #counters = new SharedCounters();
  readonly #bundle: Bundle;
  readonly #garbageBytes: number;
  /** By node id; absent for a node that has stopped, or for which there was no memory. */
  readonly #programs: (GoProgram | undefined)[] = [];
  #maker: GoProgram | undefined;
  readonly #unmade = new Map<number, Unmade>();
  /** Runs no node, and knows the functions and lines of the program. */
  #interpreter: GoProgram | undefined;
  readonly #frames = new Map<string, string>();
  /** Absent while nobody looks for data races. */
  #races: RaceWatch | undefined;
  /** Absent while nobody looks at the nodes' code, and for a module without hooks. */
  #watcher: GoWatcher | undefined;

  readonly #loops = new BusyLoops();
  /** The step's latest line, once {@link runningLine} has been asked. */
  readonly #latest: { program: GoProgram | undefined; site: number; g: number } = { program: undefined, site: 0, g: 0 };

  /** The node of the current step, and the latest boot. */
  #nodeId = 0;
  #config: BootConfig | undefined;
  #stacks: Stacks | undefined;

  /** @param garbageBytes the garbage after which a lab's node collects. With 0, Go's own collector and gob run. */
  constructor(bundle: Bundle, garbageBytes = GARBAGE_BYTES) {
    this.#bundle = bundle;
    this.#garbageBytes = garbageBytes;
  }

  boot(nodeId: number, config: BootConfig): void {
    this.#nodeId = nodeId;
    this.#config = config;
    const program = isClerk(config) ? (this.#maker ??= this.#start(config)) : this.#start(config, nodeId);
    if (isClerk(config)) {
      program?.becomeMaker();
      this.#unmade.set(nodeId, { config, calls: [] });
    }
    if (program !== undefined) program.counters ??= new CounterCopies(this.#counters);
    this.#programs[nodeId] = program;
    this.#watch(nodeId, program, config);
    if (config.seeksRaces) (this.#races ??= new RaceWatch()).onBoot(nodeId);
    if (program !== this.#maker) this.#seekRaces(nodeId, config);
    if (!isClerk(config)) program?.planHolds(config);
    // Such a worker usually fails before the call, because it finds no plugin on its command line.
    if (config.program === 'worker' && ready.get(this.#bundle)?.loadsPlugins) program?.log(LOADS_PLUGINS, NOTICE_LEVEL);
    program?.boot(nodeId, config, config.places ? (numbers) => this.#framesOf(numbers, config) : undefined);
  }

  #seekRaces(nodeId: number, config: BootConfig): void {
    const program = this.#programs[nodeId];
    if (program === undefined) return;
    this.#races?.watch(nodeId, program, {
      startSpare: () => this.#start(config),
      describeFrames: (numbers) => JSON.parse(this.#framesOf(numbers, config)),
    });
  }

  #watch(nodeId: number, program: GoProgram | undefined, { look }: BootConfig): void {
    // Variables are read after steps with lines. In a module without any, they would seem never to change.
    if (look && program?.map?.sites.some(({ line }) => line !== undefined))
      (this.#watcher ??= new GoWatcher(program.map, look)).watch(nodeId, program);
  }

  #framesOf(numbers: string, config: BootConfig): string {
    let frames = this.#frames.get(numbers);
    if (frames === undefined) {
      this.#interpreter ??= this.#start(config);
      frames = JSON.stringify(this.#interpreter?.describeFrames(numbers) ?? '');
      this.#frames.set(numbers, frames);
    }
    return frames;
  }

  deliver(nodeId: number, nowMs: number, event: NodeEvent): void {
    this.#nodeId = nodeId;
    const unmade = event.kind === EVENT.call ? this.#unmade.get(nodeId) : undefined;
    unmade?.calls.push(event);
    this.#races?.onStep(nodeId, event);
    const program = this.#programs[nodeId];
    if (this.#loops.isWatching && event.kind === EVENT.timer && program?.map?.hasLines && unmade === undefined)
      this.#loops.watch(program, () => program.deliver(nodeId, nowMs, event));
    else if (event.kind !== EVENT.kill) program?.deliver(nodeId, nowMs, unmade === undefined ? event : MOMENT);
    else if (program !== this.#maker) program?.runAfterKill(nodeId, nowMs, event.detail);
  }

  collect(nodeId: number): string {
    const program = this.#programs[nodeId];
    if (program === undefined) return '';
    if (this.#watcher) this.#watcher.isSampling = true;
    const effects = program.collect(nodeId);
    if (this.#watcher) this.#watcher.isSampling = false;
    const unmade = program === this.#maker && program.isMade ? this.#unmade.get(nodeId) : undefined;
    return unmade === undefined ? effects : effects + this.#setApart(program, nodeId, unmade);
  }

  /** Moves a clerk from the maker to a copy of it, and returns the effects of the calls that have waited. */
  #setApart(maker: GoProgram, nodeId: number, { config, calls }: Unmade): string {
    this.#unmade.delete(nodeId);
    const program = this.#allocate(config, ({ clerks }) => maker.setApart(nodeId, config, clerks));
    this.#programs[nodeId] = program;
    this.#watcher?.forget(nodeId);
    this.#watch(nodeId, program, config);
    if (program === undefined) return '';
    this.#seekRaces(nodeId, config);
    // The maker's timer may have left with this clerk. The next one sets it again.
    const [next] = this.#unmade.keys();
    let effects = (next === undefined ? '' : `${EFFECT.news}${next}\n`) + program.collect(nodeId);
    for (const call of calls) {
      program.deliver(nodeId, program.clock.nowMs, call);
      effects += program.collect(nodeId);
    }
    return effects;
  }

  busyLoop(): string | undefined {
    // A hook has only one listener.
    return this.#watcher ? undefined : this.#loops.ask();
  }

  runningLine(): RunningLine {
    const latest = this.#latest;
    for (const program of this.#running) {
      if (program.map === undefined) continue;
      program.instance.listen('line', (_value, g, _sp, site) => {
        latest.program = program;
        latest.site = site;
        latest.g = g;
      });
    }
    const { program, site, g } = latest;
    if (program === undefined) return this.#runningCall();
    // The time of the scheduler and of the garbage collector is no line's.
    const place = program.instance.goroutine === g ? program.map?.sites[site]?.place : undefined;
    return { stack: place === undefined ? '' : `    at (${place})`, isInCall: false };
  }

  /** No line of the student has run since the step was first looked at. So the goroutine's stack has to tell the call. */
  #runningCall(): RunningLine {
    const program = this.#programs[this.#nodeId];
    if (!program?.map?.hasLines || this.#config === undefined) return { stack: '', isInCall: false };
    const { words, stackPointer, goroutine } = program.instance;
    // Only at the beginning of a function does the pointer lead to a return address. Other samples find nothing.
    const [pc] = (this.#stacks ??= new Stacks(program.map)).ownFrames(
      words,
      stackPointer,
      words[(goroutine >>> 2) + 2]!,
      1,
    );
    return { stack: pc === undefined ? '' : JSON.parse(this.#framesOf(`${pc} 0`, this.#config)), isInCall: true };
  }

  takeNotes(nodeId: number): string {
    this.#latest.program = undefined;
    const ofProgram = this.#programs[nodeId]?.takeNotes() ?? OUT_OF_MEMORY;
    const notes = this.#counters.takeNote() + (this.#races?.takeNotes(nodeId) ?? '') + ofProgram;
    if (this.#watcher === undefined) return notes;
    return notes + this.#watcher.takeStarts().map(startNote).join('') + codeNote(this.#watcher.endStep(nodeId));
  }

  restoreCounters(values: string): void {
    this.#counters.restore(values);
  }

  kill(nodeId: number, nowMs: number, patienceMs: number): string {
    this.deliver(nodeId, nowMs, killEvent(patienceMs));
    return this.#programs[nodeId] === undefined ? '' : this.takeNotes(nodeId);
  }

  stop(nodeId: number): void {
    const program = this.#programs[nodeId];
    this.#programs[nodeId] = undefined;
    this.#unmade.delete(nodeId);
    this.#races?.forget(nodeId);
    this.#watcher?.forget(nodeId);
    if (program === this.#maker) program?.timers.forget(nodeId);
    else program?.leave();
  }

  close(): void {
    for (const program of this.#running) program.leave();
    this.#programs.length = 0;
    this.#unmade.clear();
    this.#maker = undefined;
    this.#interpreter = undefined;
    this.#races = undefined;
  }

  get #running(): GoProgram[] {
    return [...new Set([...this.#programs, this.#maker, this.#interpreter])].filter((program) => program !== undefined);
  }

  #start(config: BootConfig, nodeId = 0): GoProgram | undefined {
    const clock = clockOf(config, nodeId);
    if (config.program === STANDALONE)
      return this.#allocate(config, (ready) => startAlone(ready, config, this.#bundle.env, clock));
    const program = this.#allocate(
      config,
      ({ image, clerks, servers }) => new GoProgram(isClerk(config) ? clerks : servers, image, config.seed, clock),
    );
    if (this.#garbageBytes > 0) program?.instance.collectQuietly(this.#garbageBytes);
    return program;
  }

  /**
   * Makes a program, if the submission has left memory for it.
   *
   * @throws HarnessBug when the machine has less memory than the nodes of a test may use.
   */
  #allocate(config: BootConfig, make: (ready: ReadyProgram) => GoProgram): GoProgram | undefined {
    try {
      const program = readyProgram(this.#bundle, config);
      const usedBytes = this.#running.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
      // The image has an instance, too.
      const neededBytes = program.image.memoryBytes + (this.#maker ?? program.image).memoryBytes;
      return usedBytes + neededBytes > GO_NODES_BYTES ? undefined : make(program);
    } catch (error) {
      throw error instanceof RangeError
        ? new HarnessBug(`this machine has no memory for another node: ${error.message}`, { cause: error })
        : error;
    }
  }
}

/** An event that gives a node nothing but the time. */
const MOMENT: NodeEvent = { kind: EVENT.timer, id: 0, detail: 0, method: '', json: '' };

/** Is the node a client of the test? One program makes all of them. */
export function isClerk({ program }: BootConfig): boolean {
  return /(clerk|client|controller)$/i.test(program);
}
