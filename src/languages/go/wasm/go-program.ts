import { inAscii } from '../../../base/in-ascii.ts';
import { RandomStream } from '../../../base/random.ts';
import { answerNotes, BLOCKS_AFTER_KILL, type Diagnostic, NOTICE_LEVEL } from '../../../harness/nodes/diagnostic.ts';
import { EFFECT, keptOutput, NOTE } from '../../../harness/nodes/effects/format.ts';
import { type BootConfig, EVENT, type NodeEvent } from '../../../harness/nodes/protocol.ts';
import { RUN_LIMITS } from '../../../harness/run-limits.ts';
import type { CodeMap } from '../release/layouts/code-map.ts';
import { COUNTER_LEVEL, isForHarness, readConsoleLine } from './console-line.ts';
import { describeExit, describeTrap, mayExit } from './describe-end.ts';
import { describePanic, describeStacks, isPanic, studentStack, waitsForLock } from './describe-panic.ts';
import { describeGap, describeLostLock, describeStall, UNPLACED } from './describe-stall.ts';
import { describeWarning, isOfLabgob, isWarning, usesNetRpc } from './describe-warning.ts';
import { nodeFiles } from './files/node-files.ts';
import type { ProcessFiles } from './files/process-files.ts';
import type { ClockMaker, GoClock } from './go-clock.ts';
import type { GoOwner } from './go-imports.ts';
import type { GoInstance, InstancePool } from './go-instance.ts';
import { GoTimers } from './go-timers.ts';
import { holdSeed, listedHolds } from './hold-plan.ts';
import { JsValues } from './js-values.ts';
import { FIELD, type Field, HOST_EVENT, Mailbox, numberOf } from './mailbox.ts';
import { type ProgramImage, piecesOf } from './program-image.ts';
import type { CounterCopies } from './shared-counters.ts';

/** Virtual time after which a held lock of a server is a deadlock, if nothing can wake the goroutines that hold it. */
const DEADLOCK_MS = 3_000;

/** The steps of a killed server. In the last ones its election timeout has passed. */
const AFTER_KILL_MS = [0, 1, 4, 16, 64, 256, 1_024, 1_025] as const;

/**
 * A Go program, compiled to WebAssembly with the stock toolchain, that runs one node or several. It sees no clock, no
 * timer and no randomness but the simulator's.
 */
export class GoProgram implements GoOwner {
  readonly clock: GoClock;
  readonly timers: GoTimers;
  readonly values: JsValues;
  readonly instance: GoInstance;
  counters: CounterCopies | undefined;
  readonly #pool: InstancePool;
  /** Undefined until it uses one. */
  protected ownFiles: ProcessFiles | undefined;
  readonly #box: Mailbox;
  readonly #random: RandomStream;
  #bootMs = 0;
  #copies = 0;
  #logs = false;
  #framesOf: ((numbers: string) => string) | undefined;
  #notes = '';
  /** Output of the current step, kept for the case that the program ends and says why. */
  #lastLine = '';
  #runtimeOutput = '';
  #hasEnded = false;
  /** The name of the program that the node runs. */
  #name = '';
  #exitEffect = '';
  /** Warnings that our packages in the place of the course's and of Go's have printed. */
  readonly #warnings = new Set<string>();
  #stall: Diagnostic | undefined;
  #isTimerStep = false;
  /** Since when the program has not been able to say its term and role; undefined: it could just now. */
  #lockedSinceMs: number | undefined;

  constructor(pool: InstancePool, image: ProgramImage, seed: string, makeClock: ClockMaker) {
    this.#pool = pool;
    this.instance = pool.take();
    this.#random = new RandomStream(seed, 'go');
    this.clock = makeClock(this.#random);
    this.timers = new GoTimers(this.clock);
    this.values = new JsValues(image.values);
    this.ownFiles = image.files?.copy();
    this.#box = new Mailbox(this.instance, image.mailbox);
    this.#hasEnded = image.lastWords !== undefined;
    this.#notes = image.lastWords ?? '';
    this.instance.begin(this, image);
  }

  /**
   * Starts Go's runtime, up to where the program waits for its first event: before anything of the submission runs.
   *
   * @param environment settings of Go's runtime.
   */
  start(environment: Readonly<Record<string, string>>, args: readonly string[] = []): void {
    const [argc, argv] = this.instance.writeArguments(environment, args);
    this.#run(() => this.instance.exports.run(argc, argv));
    if (!this.#box.isOpen) this.#end('a module from outside the handout blocks during initialization');
  }

  /** The program's state. The image shares the program's memory, so it holds until the next event. */
  image(): ProgramImage {
    const { bytes, words, globals } = this.instance;
    const memory = bytes.subarray(0, this.#hasEnded ? 0 : words[this.#box.read(FIELD.memoryEnd) / 4] || bytes.length);
    return {
      memory: piecesOf(memory),
      memoryBytes: memory.length,
      globals,
      values: this.values,
      files: this.ownFiles,
      mailbox: this.#box.address,
      ...(this.#hasEnded && { lastWords: this.#notes }),
    };
  }

  get files(): ProcessFiles {
    return (this.ownFiles ??= nodeFiles(this.clock.wallMs, this.#pool.folder)).atTime(this.clock.wallMs);
  }

  /** Undefined: the module is not instrumented. */
  get map(): CodeMap | undefined {
    return this.#pool.map;
  }

  /** Runs a case of `src/languages/go/guest/canary`, in a program without a node. Returns false if the program had ended before. */
  runCanary(number: number): boolean {
    if (this.#hasEnded) return false;
    this.#resume(HOST_EVENT.canary, number, 0, 0, 0);
    return true;
  }

  /** Address of the table at which its variables begin (`variables/go-variables.ts`); 0: it has not started. */
  get roots(): number {
    return this.#box.read(FIELD.roots);
  }

  get memoryBytes(): number {
    return this.instance.exports.mem.buffer.byteLength + (this.ownFiles?.memoryBytes ?? 0);
  }

  /** From now on the program only runs constructors. Each of its nodes goes on in a copy ({@link setApart}). */
  becomeMaker(): void {
    this.#box.write(FIELD.isMaker, 1);
  }

  /** Has the constructor of the last event's node returned? */
  get isMade(): boolean {
    return !this.#hasEnded && this.#box.read(FIELD.isMade) === 1;
  }

  /** Lets a node go on alone in a copy of this program, with random numbers of its own. The copy has a step to collect. */
  setApart(nodeId: number, config: BootConfig, pool: InstancePool): GoProgram {
    const seed = `${config.seed}/apart`;
    const copy = new GoProgram(pool, this.image(), seed, () => this.clock.copy(++this.#copies));
    copy.counters = this.counters?.copy();
    copy.#logs = this.#logs;
    copy.#framesOf = this.#framesOf;
    copy.#name = config.program;
    copy.#notes = this.takeNotes();
    for (const warning of this.#warnings) copy.#warnings.add(warning);
    this.timers.handOver(nodeId, copy.timers);
    copy.planHolds(config);
    copy.#send(nodeId, HOST_EVENT.apart, 0, numberOf(seed), '', '');
    return copy;
  }

  /** Tells the program the holds of the node that boots next. */
  planHolds({ holds }: BootConfig): void {
    if (holds)
      this.#send(0, HOST_EVENT.holds, holdSeed(holds), Number('onlyOvertakes' in holds), listedHolds(holds), '');
  }

  /** @param framesOf tells the frames of a place, as a JSON text; absent: nobody wants to know them. */
  boot(
    nodeId: number,
    { program, options, state, snapshot, seed, nowMs, logs, drawsOrder, traits }: BootConfig,
    framesOf?: (numbers: string) => string,
  ): void {
    this.#logs = logs;
    this.#framesOf = framesOf;
    this.#box.write(FIELD.notesPlaces, framesOf === undefined ? 0 : 1);
    this.#box.write(FIELD.drawsOrder, drawsOrder ? 1 : 0);
    if (traits) this.#box.write(FIELD.traits, traits);
    this.#name = program;
    this.#bootMs = nowMs;
    this.#setClock(nowMs);
    this.#send(
      nodeId,
      EVENT.boot,
      state.length,
      numberOf(seed),
      `${program}\t${inAscii(JSON.stringify(options))}`,
      state + snapshot,
    );
  }

  deliver(nodeId: number, nowMs: number, { kind, id, detail, method, json }: NodeEvent): void {
    if (kind === EVENT.explain) {
      this.#explain(nowMs, detail === 1);
      return;
    }
    this.#setClock(nowMs);
    this.#isTimerStep = kind === EVENT.timer;
    if (this.#isTimerStep) this.timers.onFired(id);
    // Texts cross as bytes, one for each character: what the harness says itself may have others.
    const isOfHarness = kind === EVENT.call || kind === EVENT.answer;
    this.#send(nodeId, kind, id, detail, method, isOfHarness ? inAscii(json) : json);
  }

  /** Calls `Kill` of a server that has left the run, and lets it run on: first until the test's calls have returned, if it waits. */
  runAfterKill(nodeId: number, killedAtMs: number, patienceMs: number): void {
    let nowMs = killedAtMs;
    // Each millisecond gets a step, because a loop that polls needs one for each of its turns.
    for (; patienceMs > 0; nowMs++) {
      if (!this.#stepAfterKill(nodeId, nowMs)) return;
      if (this.#box.read(FIELD.a) === 0) break;
      if (nowMs - killedAtMs <= patienceMs) continue;
      this.log(BLOCKS_AFTER_KILL, NOTICE_LEVEL);
      return;
    }
    AFTER_KILL_MS.every((ms) => this.#stepAfterKill(nodeId, nowMs + ms));
  }

  /** The first of these steps calls `Kill`. False: no more steps are needed. */
  #stepAfterKill(nodeId: number, nowMs: number): boolean {
    this.#setClock(nowMs);
    this.#send(nodeId, HOST_EVENT.kill, 0, 0, '', '');
    return !this.#hasEnded && this.#box.read(FIELD.b) === 1;
  }

  /** The effects of the step. A lab's program is asked for its term and role, too. */
  collect(nodeId: number): string {
    if (!this.clock.isStandalone) this.#sample();
    if (this.#framesOf !== undefined) this.#notes += this.#box.takePlaceNotes(this.#framesOf);
    const effects = this.#text(FIELD.out, FIELD.outLength);
    return effects + (this.#hasEnded ? this.#exitEffect : this.timers.effects(nodeId));
  }

  #setClock(nowMs: number): void {
    this.clock.set(nowMs);
    this.#box.write(FIELD.now, this.clock.nowMs);
  }

  /** The student's functions and lines that frames are. It takes memory of the program, so no node may run in it. */
  describeFrames(numbers: string): string {
    this.#send(0, HOST_EVENT.frames, 0, 0, numbers, '');
    return studentStack(this.#text(FIELD.stacks, FIELD.stacksLength));
  }

  takeNotes(): string {
    const notes = this.#notes;
    this.#notes = '';
    return notes;
  }

  /** Nothing of it happens any more. Another program can have its instance. */
  leave(): void {
    this.#hasEnded = true;
    this.ownFiles?.leave();
    this.#pool.giveBack(this.instance);
  }

  #sample(): void {
    if (this.#hasEnded || !this.#box.isOpen) return;
    if (this.#box.read(FIELD.isSampled) === 0) {
      this.#lockedSinceMs = undefined;
      // Solutions that look every millisecond whether there is something to do find nothing nearly always.
      // But invariants must see a state that a timer has changed without any effect.
      const isIdle = this.#isTimerStep && this.#box.read(FIELD.outLength) === 0;
      if (isIdle && this.#box.read(FIELD.showsState) === 0) return;
      this.#resume(HOST_EVENT.sample, 0, 0, 0, 0);
    }
    if (this.#box.read(FIELD.isSampled) === 0) return;
    this.#lockedSinceMs ??= this.clock.nowMs;
    const isAsleep = this.timers.isEmpty && this.#box.read(FIELD.waiting) === 0;
    if (isAsleep && this.clock.nowMs - this.#lockedSinceMs >= DEADLOCK_MS) this.#reportDeadlock();
  }

  #reportDeadlock(): void {
    const stacks = this.#ask(HOST_EVENT.stacks);
    this.#stall = this.#findStall(stacks, this.clock.nowMs, true);
    this.#hasEnded = true;
    this.#note(NOTE.error, JSON.stringify(describeStacks(stacks)));
  }

  /** Says what is wrong with the program, once the run has failed. */
  #explain(nowMs: number, isOver: boolean): void {
    const stack = this.#hasEnded ? '' : this.goroutines();
    if (!this.#hasEnded) this.#stall = this.#findStall(stack, nowMs, isOver, true);
    const gap = this.#hasEnded ? [] : describeGap(this.#ask(HOST_EVENT.stall));
    this.#hasEnded = true;
    const diagnostics = [...this.#warnings].map(describeWarning).concat(gap, this.#stall ?? []);
    this.#notes = answerNotes(diagnostics, this.#logs ? stack : undefined);
  }

  /** The goroutines as Go's runtime prints them. */
  goroutines(): string {
    return this.#ask(HOST_EVENT.stacks);
  }

  /** The deadlock or endless loop that the program has now. */
  stall(nowMs: number, isOver: boolean): Diagnostic | undefined {
    return this.#hasEnded ? undefined : this.#findStall(this.goroutines(), nowMs, isOver);
  }

  #findStall(goroutines: string, nowMs: number, isOver: boolean, hasFailed = false): Diagnostic | undefined {
    const dump = { claims: this.#ask(HOST_EVENT.stall), goroutines, nowMs, runningMs: nowMs - this.#bootMs, isOver };
    const stall = describeStall(dump) ?? (hasFailed ? describeLostLock(dump) : undefined);
    return this.#framesOf === undefined && stall?.loop === undefined && waitsForLock(goroutines) ? UNPLACED : stall;
  }

  #ask(question: number): string {
    this.#resume(question, 0, 0, 0, 0);
    return this.#text(FIELD.stacks, FIELD.stacksLength);
  }

  #send(nodeId: number, kind: number, a: number, b: number, c: string, d: string): void {
    if (this.#hasEnded) return;
    const size = c.length + d.length;
    if (size > this.#box.read(FIELD.inCapacity)) this.#resume(HOST_EVENT.grow, size * 2, 0, 0, 0);
    if (!this.#box.hasRoomFor(size)) this.#end('the program has overwritten memory that is not its own');
    if (this.#hasEnded) return;
    this.#box.writeTexts(c, d);
    this.#box.write(FIELD.node, nodeId);
    this.#resume(kind, a, b, c.length, d.length);
  }

  #resume(kind: number, a: number, b: number, c: number, d: number): void {
    this.#box.writeEvent(kind, a, b, c, d);
    this.counters?.writeTo(this.instance);
    this.#run(this.instance.exports.resume);
    this.counters?.readFrom(this.instance);
  }

  #run(enter: () => void): void {
    try {
      enter();
    } catch (error) {
      this.#end(describeTrap(error));
    }
  }

  #end(reason: string): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#note(NOTE.error, JSON.stringify(describePanic(this.#runtimeOutput, reason)));
  }

  onExit(code: number): void {
    if (mayExit(this.#name, code) && !isPanic(this.#runtimeOutput)) {
      this.#hasEnded = true;
      this.#exitEffect = `${EFFECT.exit}${code}\n`;
      this.#stall = describeExit(this.#lastLine, this.#text(FIELD.stacks, FIELD.stacksLength));
      return;
    }
    // Where it ended itself, if Go's runtime did not.
    if (this.#box.isOpen) this.#runtimeOutput += this.#text(FIELD.stacks, FIELD.stacksLength);
    const last = this.#lastLine.trim();
    this.#end(`the program exited with code ${code}${last === '' ? '' : `; its last output: ${last}`}`);
  }

  onMissingImport(name: string): void {
    this.#end(`the program uses ${name}, which does not exist here`);
  }

  onMailbox(address: number): void {
    this.#box.address ||= address / 4;
  }

  onConsole(at: number, length: number): void {
    const line = this.instance.bytes.toString('utf8', at, at + (this.#logs ? length : Math.min(length, 1_000)));
    // Our net/rpc shares labgob's checks, but the real one prints none of their lines.
    if (isOfLabgob(line) && usesNetRpc(this.#name)) return;
    const { level, text } = readConsoleLine(line);
    if (level === COUNTER_LEVEL) this.counters?.add(text, this.instance.bytes);
    else if (this.#logs || isForHarness(level)) this.log(text, level);
    if (!isForHarness(level) && !isOfLabgob(line)) this.#lastLine = line;
    if (!this.clock.isStandalone && isWarning(line)) this.#warnings.add(line);
  }

  log(line: string, level = 'log'): void {
    const kept = keptOutput(line.replace(/\n$/, ''), isForHarness(level) ? 0 : this.#notes.length);
    if (kept !== undefined) this.#note(NOTE.log, `${level}\t${JSON.stringify(kept)}`);
  }

  /** Go's runtime prints a line piece by piece. */
  onRuntimeOutput(text: string): void {
    const all = (this.#runtimeOutput += text);
    if (!this.#logs || !text.endsWith('\n')) return;
    this.log(all.slice(all.lastIndexOf('\n', all.length - 2) + 1), isPanic(all) ? 'panic' : 'log');
  }

  fillRandom(bytes: Uint8Array): void {
    for (let i = 0; i < bytes.length; i++) bytes[i] = this.#random.int(0, 255);
  }

  /** Notes have their place among the effects. */
  #note(code: string, text: string): void {
    this.#notes += `${code}${this.#box.read(FIELD.outLength)}\t${text}\n`;
  }

  #text(at: Field, length: Field): string {
    const size = this.#box.read(length);
    if (size > RUN_LIMITS.stepChars)
      this.#end(`one step produced ${size} characters, more than ${RUN_LIMITS.stepChars}`);
    if (size === 0 || size > RUN_LIMITS.stepChars) return '';
    const start = this.#box.read(at);
    return this.instance.bytes.toString('latin1', start, start + size);
  }
}
