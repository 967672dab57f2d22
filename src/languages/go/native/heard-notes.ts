import { getHeapStatistics } from 'node:v8';
import { shownText } from '../../../base/shown-text.ts';
import { READINGS_MAX } from '../../../harness/nodes/variables/reading.ts';
import type { LooseReading, RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { rounded } from '../../../testkit/lab-test/observed-run/run-recorder.ts';
import type { BinaryRun } from '../go-test/messages.ts';
import { NoteRecorder } from '../noted-run/note-recorder.ts';
import { readConsoleLine } from '../wasm/console-line.ts';
import { type ServerVariables, serversAmong } from '../wasm/machine/server-variables.ts';
import type { NotedTurn } from '../wasm/process-notes.ts';
import { NOTE_KINDS, type Report } from './protocol.ts';
import { type SentNote, SentNotes } from './sent-notes.ts';
import { lineOfReading, variablesOf } from './shown-values.ts';

/** A process of the run. */
interface Sender {
  readonly name: string | undefined;
}

/** The reports of the first process at which a record ends. */
const ENDINGS = ['fail', 'exit', 'end'];
const SERVERS_MAX = 100;
/** The limits of a run do not bind this process. So it reads no more notes after this much time, or with a heap this full. */
const READING_MAX = { ms: 300_000, heapShare: 0.7 } as const;
const BYTES_PER_HEAP_CHECK = 2 ** 20;

/** Makes the record of a native run, and finds the last variables of its servers. */
export class HeardNotes {
  readonly #recorder: NoteRecorder | undefined;
  readonly #notes = new WeakMap<Sender, SentNotes>();
  readonly #servers = new Map<string, ServerVariables>();
  /** Present if the run is only surveyed. */
  readonly #survey: LooseReadings | undefined;
  #isReading: boolean;
  #spentMs = 0;
  #uncheckedBytes = 0;
  #nowMs = 0;
  /** An error of ours waits for `finish`, because nobody would catch it in the handler of a socket. */
  #bug: unknown;

  constructor({ records, places, hasRealClock }: Pick<BinaryRun, 'records' | 'places' | 'hasRealClock'>) {
    this.#recorder =
      records === undefined || hasRealClock ? undefined : new NoteRecorder(records !== 'events' && 'traced');
    this.#survey = records === 'calls' ? new LooseReadings() : undefined;
    this.#isReading = !hasRealClock && (places || records !== undefined);
  }

  hear(sender: Sender, report: Report): void {
    const { kind, atMs, isSealed } = report;
    const recorder = this.#recorder;
    this.#nowMs = Math.max(this.#nowMs, atMs);
    try {
      recorder?.onRun(sender, this.#nowMs);
      if (NOTE_KINDS.includes(kind)) this.#read(sender, report);
      else if (kind === 'print' || kind === 'runtime') recorder?.onPrint(report.text);
      else if (kind === 'crashed' || (isSealed && ENDINGS.includes(kind))) recorder?.finish(this.#nowMs);
    } catch (error) {
      if (!(error instanceof RangeError)) this.#bug ??= error;
      this.#isReading = false;
      recorder?.giveUp();
    }
  }

  /** @throws any error of ours that has stopped the reading. */
  finish(): { servers: ServerVariables[]; record: RunRecord | undefined } {
    if (this.#bug !== undefined) throw this.#bug;
    const record = this.#recorder?.finish(this.#nowMs);
    if (record?.original && this.#survey) record.original.readings = this.#survey.list;
    return {
      servers: [...this.#servers.values()],
      record: record && { ...record, goroutines: this.#recorder?.goroutines },
    };
  }

  #read(sender: Sender, { kind, bytes }: Report): void {
    if (!this.#isReading) return;
    const startMs = performance.now();
    let notes = this.#notes.get(sender);
    if (notes === undefined) {
      notes = new SentNotes();
      this.#notes.set(sender, notes);
      this.#recorder?.onStart(sender, notes);
    }
    if (kind === 'type') notes.addType(bytes);
    else if (kind === 'sites' && this.#survey) this.#survey.onStart(sender);
    else if (kind === 'sites') this.#recorder?.onSites(sender, bytes.toString());
    else if (kind === 'lines' && this.#survey) this.#survey.onLines(notes.readLines(bytes));
    else if (kind === 'values') notes.addValues(bytes);
    else if (kind === 'lines') this.#recorder?.onLines(sender, notes.readLines(bytes));
    else this.#take(sender, notes.read(bytes), notes.goroutine);
    this.#spend(performance.now() - startMs, bytes.length);
  }

  #take(sender: Sender, { kind, values }: SentNote, goroutine: number): void {
    const recorder = this.#recorder;
    switch (kind) {
      // These only bring the reader of the process up to date.
      case 'running':
      case 'outline':
        break;
      case 'watched':
        for (const [key, server] of serversAmong(variablesOf(values), sender.name))
          if (this.#servers.size < SERVERS_MAX || this.#servers.has(key)) this.#servers.set(key, server);
        break;
      case 'reading':
        if (this.#survey) this.#survey.add(sender, { goroutine, atMs: this.#nowMs }, lineOfReading(values));
        else recorder?.onPrint(lineOfReading(values));
        break;
      case 'goroutine':
        recorder?.onGoroutine(sender, values[0]?.bytes ?? '');
        break;
      case 'pause':
        recorder?.onPause();
        break;
      case 'gone':
        recorder?.onEnd(sender);
        break;
      case 'too many':
        recorder?.giveUp();
        break;
      default:
        recorder?.read(() => recorder.onNote(sender, kind, values));
    }
  }

  #spend(ms: number, bytes: number): void {
    this.#spentMs += ms;
    if (this.#spentMs > READING_MAX.ms) throw new RangeError('the notes take too long');
    this.#uncheckedBytes += bytes;
    if (this.#uncheckedBytes < BYTES_PER_HEAP_CHECK) return;
    this.#uncheckedBytes = 0;
    const heap = getHeapStatistics();
    if (heap.used_heap_size > READING_MAX.heapShare * heap.heap_size_limit)
      throw new RangeError('the notes are too large');
  }
}

/** Collects the readings of a survey. Beyond the limit, the earliest ones go. */
class LooseReadings {
  readonly list: LooseReading[] = [];
  /** The numbers of the processes, in the order of their starts. */
  readonly #processes = new Map<object, number>();
  #marks = 0;

  onStart(process: object): void {
    if (!this.#processes.has(process)) this.#processes.set(process, this.#processes.size);
  }

  /** A process sends its count just before each note. */
  onLines(turns: readonly NotedTurn[]): void {
    this.#marks = turns.at(-1)?.marks ?? 0;
  }

  add(sender: object, { goroutine, atMs }: Pick<LooseReading, 'goroutine' | 'atMs'>, line: string): void {
    const process = this.#processes.get(sender) ?? -1;
    const { text } = readConsoleLine(line);
    this.list.push({ process, goroutine, marks: this.#marks, atMs: rounded(atMs), text: shownText(text.trimEnd()) });
    if (this.list.length === 2 * READINGS_MAX.perRun) this.list.splice(0, READINGS_MAX.perRun);
  }
}
