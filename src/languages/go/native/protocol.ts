/** The bytes between `labs` and the processes of a native run (`src/languages/go/release/guest/native/runtime`). */

import { createHash, randomBytes } from 'node:crypto';
import type { BinaryRun } from '../go-test/messages.ts';
import { encodeHolds } from './hold-plan.ts';
import type { RunFolder } from './run-folder.ts';

export interface Report {
  kind: string;
  bytes: Buffer;
  /** The bytes as UTF-8; empty for a note. */
  text: string;
  atMs: number;
  /** The hash of the run so far. */
  trace: bigint;
  event: number;
  process: number;
  /** True if the runtime of the first process has sent it. Any code of the run may have sent the others. */
  isSealed: boolean;
}

/** Offsets in the seal with `labsSettings`, and in `labsFrame`. */
const SETTING = { seed: 8, limitNs: 16, address: 24, flags: 28, folderLength: 34, folder: 36, end: 1_032 } as const;
const FRAME = { atNs: 8, trace: 16, event: 24, process: 32, length: 36, hasMore: 38, kind: 40, end: 56 } as const;
/** Beyond this many bytes in unfinished reports, their pieces are dropped. */
const UNFINISHED_BYTES_MAX = 32 * 2 ** 20;
/** Beyond this, the limit would overflow Go's clock. */
const LIMIT_MS_MAX = 1e12;

/** The reports that only a record needs. */
export const NOTE_KINDS: readonly string[] = ['note', 'type', 'sites', 'lines', 'values'];

export class Protocol {
  #seal = randomBytes(8).readBigUInt64LE() >> 1n;
  #unread: Buffer = Buffer.alloc(0);
  /** By sender. */
  readonly #unfinished = new Map<number | 'sealed', Buffer[]>();
  #unfinishedBytes = 0;

  /** The only message to the first process. */
  greeting(run: BinaryRun, { path, hasFiles }: RunFolder, isSandboxed: boolean): Buffer {
    const { seed, trial, judged, places, records, holds } = run;
    const isVirtual = !run.hasRealClock;
    const limitMs = trial?.limitMs === undefined ? run.limitMs : Math.min(trial.limitMs, run.limitMs || LIMIT_MS_MAX);
    const notesPlaces = isVirtual && places;
    const isRecorded = isVirtual && records !== undefined && records !== 'calls';
    // In the order of `labsSettings`.
    const flags = [isVirtual, isSandboxed, judged !== undefined, hasFiles, notesPlaces, isRecorded];
    const bytes = Buffer.alloc(SETTING.end);
    bytes.writeBigUInt64LE(this.#seal);
    createHash('sha256').update(seed).digest().copy(bytes, SETTING.seed, 0, 8);
    bytes.writeBigInt64LE(BigInt(Math.round(1e6 * Math.min(limitMs, LIMIT_MS_MAX))), SETTING.limitNs);
    bytes.set([127, ...randomBytes(3).map((byte) => 1 + (byte % 254))], SETTING.address);
    bytes.set(flags.map(Number), SETTING.flags);
    if (!isSandboxed) bytes.writeUInt16LE(bytes.write(path, SETTING.folder), SETTING.folderLength);
    return holds ? Buffer.concat([bytes, encodeHolds(holds, seed, trial?.listsHolds === true)]) : bytes;
  }

  /** The reports that are whole after more bytes. */
  *read(chunk: Buffer): Generator<Report> {
    let bytes = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
    while (bytes.length >= FRAME.end) {
      const end = FRAME.end + bytes.readUInt16LE(FRAME.length);
      if (bytes.length < end) break;
      const report = this.#take(bytes.subarray(0, end));
      bytes = bytes.subarray(end);
      if (report !== undefined) yield report;
    }
    this.#unread = bytes;
  }

  #take(frame: Buffer): Report | undefined {
    const isSealed = frame.readBigUInt64LE() === this.#seal + 1n;
    if (isSealed) this.#seal++;
    const process = frame.readUInt32LE(FRAME.process);
    const sender = isSealed ? 'sealed' : process;
    const frames = this.#unfinished.get(sender) ?? [];
    if (frame[FRAME.hasMore] !== 0) {
      if (this.#unfinishedBytes > UNFINISHED_BYTES_MAX) return undefined;
      this.#unfinishedBytes += frame.length;
      frames.push(Buffer.from(frame));
      this.#unfinished.set(sender, frames);
      return undefined;
    }
    this.#unfinished.delete(sender);
    for (const { length } of frames) this.#unfinishedBytes -= length;
    const kind = frame.toString('latin1', FRAME.kind, Math.min(FRAME.end, frame.indexOf(0, FRAME.kind)));
    const bytes = Buffer.concat([...frames, frame].map((each) => each.subarray(FRAME.end)));
    return {
      kind,
      bytes,
      text: NOTE_KINDS.includes(kind) ? '' : bytes.toString(),
      atMs: Number(frame.readBigInt64LE(FRAME.atNs)) / 1e6,
      trace: frame.readBigUInt64LE(FRAME.trace),
      event: frame.readUIntLE(FRAME.event, 6),
      process,
      isSealed,
    };
  }
}
