import { groupBy } from '../../../base/group-by.ts';
import type { WaitingGoroutines } from '../../../harness/nodes/runtime.ts';
import type { RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { inGroups } from '../../../testkit/lab-test/waiting-goroutines.ts';
import type { NotedTurn, ProcessNotes } from '../wasm/process-notes.ts';
import { waitingGoroutines } from '../wasm/read-goroutines.ts';
import { NotedEffects } from './noted-effects.ts';
import { NotedPrints, OUTPUT_NODE } from './noted-prints.ts';
import { NotedProcess } from './noted-process.ts';
import type { Values } from './noted-values.ts';

/** Of a longer run, only the output is recorded. */
const STEPS_MAX = 300_000;
/** A service that has taken no message for this long is stuck. */
const STUCK_MS = 1_000;

/** Records the run of a hand-out's own test up to its first failure, after which a tester only takes its servers down. */
export class NoteRecorder {
  readonly #effects: NotedEffects;
  readonly #prints = new NotedPrints();
  readonly #processes = new Map<object, NotedProcess>();
  /** By process, unless that has ended before the record. */
  readonly #goroutines = new Map<object, (WaitingGoroutines & { node: number | undefined })[]>();
  #running: object | undefined;
  #record: RunRecord | undefined;
  /** True once the servers are no longer followed. */
  #hasGivenUp = false;
  /** An error of ours waits for `finish`. Thrown within a note, it would count as a crash of the program. */
  #bug: unknown;

  /** @param looksAtCode true to record statements and variables, if the module is instrumented. */
  constructor(looksAtCode: boolean | 'traced') {
    this.#effects = new NotedEffects(looksAtCode);
  }

  /** @param process any object that identifies it. */
  onStart(process: object, notes: ProcessNotes): void {
    this.#processes.set(process, new NotedProcess(notes, this.#effects));
  }

  onRun(process: object, nowMs: number): void {
    const { steps } = this.#effects;
    if (steps.list.length > STEPS_MAX) this.giveUp();
    steps.advanceTo(nowMs);
    this.#running = process;
  }

  onSites(process: object, table: string): void {
    const noted = this.#processes.get(process);
    if (noted) this.#effects.traced?.addSites(noted, table);
  }

  onLines(process: object, turns: readonly NotedTurn[]): void {
    this.read(() => this.#processes.get(process)?.onLines(turns));
  }

  /** Call it within {@link read}. */
  onNote(process: object, kind: string, values: Values): void {
    this.#processes.get(process)?.onNote(kind, values);
  }

  /**
   * Takes the stack of a goroutine. The test's process sends them when it fails, and a server's process only when the tester
   * then ends it.
   */
  onGoroutine(process: object, dump: string): void {
    const server = this.#processes.get(process)?.ownerOfGoroutine();
    if (this.#hasGivenUp || server?.isKilled) return;
    const known = this.#goroutines.get(process) ?? [];
    known.push(...waitingGoroutines(dump).map((each) => ({ ...each, node: server?.node })));
    this.#goroutines.set(process, known);
  }

  get goroutines(): RunRecord['goroutines'] {
    const byNode = groupBy([...this.#goroutines.values()].flat(), ({ node }) => node);
    return [...byNode].flatMap(([node, own]) => inGroups(own).map((each) => ({ ...each, node })));
  }

  /** All goroutines of the running process wait. */
  onPause(): void {
    this.read(() => {
      for (const server of this.#noted?.servers ?? []) this.#effects.steps.pause(server);
    });
  }

  onEnd(process: object): void {
    const noted = this.#processes.get(process);
    this.read(() => {
      for (const server of noted?.servers ?? []) noted?.stop(server);
    });
    this.#processes.delete(process);
    if (this.#record === undefined) this.#goroutines.delete(process);
  }

  onPrint(text: string): void {
    if (this.#record !== undefined) return;
    const { steps } = this.#effects;
    const server = this.#noted?.serverOf();
    this.#prints.add(
      text,
      steps.nowMs,
      this.#hasGivenUp ? undefined : server ? steps.current(server) : steps.ofOutput(),
    );
  }

  /** Ends the record. A later call returns the same one. @throws any error of ours that has stopped the recording. */
  finish(nowMs: number): RunRecord {
    this.#record ??= this.#recordUntil(nowMs);
    if (this.#bug !== undefined) throw this.#bug;
    return this.#record;
  }

  #recordUntil(endMs: number): RunRecord {
    const { steps, calls, texts, code } = this.#effects;
    const processes = [...this.#processes.values()];
    const isServiceStuck = processes.some(({ blockedSinceMs }) => endMs - blockedSinceMs > STUCK_MS);
    const lastCall = this.#effects.recordedCall(this.#noted?.lastCall);
    let panickedIn: number | undefined;
    this.read(() => {
      panickedIn = this.#noted?.stepOfPanic?.event;
      for (const server of processes.flatMap(({ servers }) => servers)) steps.leave(server);
      this.#effects.finish();
    });
    const { nodes, faults, stops } = steps.cluster;
    if (this.#hasGivenUp) return this.#prints.alone(endMs);
    if (nodes.every((node) => node === OUTPUT_NODE))
      return { ...this.#prints.alone(endMs), hasGoNames: true, texts: texts.list, original: { lastCall } };
    this.#prints.putIntoSteps();
    const messages = calls.map(({ message }) => message);
    const original = {
      isServiceStuck,
      panickedIn,
      lastCall,
      ...(this.#effects.hasUnseenCalls && { hasUnseenCalls: true }),
    };
    return {
      hasGoNames: true,
      endMs,
      stacks: [],
      nodes,
      steps: steps.list,
      messages,
      faults,
      stops,
      texts: texts.list,
      code: (code ?? this.#effects.traced)?.finish(),
      original,
    };
  }

  get #noted(): NotedProcess | undefined {
    return this.#running && this.#processes.get(this.#running);
  }

  /** A program's memory may hold anything. Its readers throw a RangeError for what they cannot read. */
  read(read: () => void): void {
    if (this.#record !== undefined || this.#hasGivenUp) return;
    this.#effects.code?.unmute();
    try {
      read();
    } catch (error) {
      if (!(error instanceof RangeError)) this.#bug = error;
      this.giveUp();
    }
  }

  /** The record will have only the output. */
  giveUp(): void {
    if (this.#hasGivenUp) return;
    this.#hasGivenUp = true;
    for (const noted of this.#processes.values()) for (const server of noted.servers) server.isUp = false;
  }
}
