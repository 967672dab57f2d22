import { existsSync, statSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { keepGarbageSmall } from '../../base/engine-options.ts';
import { LabsError } from '../../base/errors.ts';
import { orElse } from '../../base/or-else.ts';
import { readInputLines } from '../../base/read-input.ts';
import { withProgress } from '../../report/with-progress.ts';
import { sha256 } from '../record/grade-spec.ts';
import { checkRecord, type JournalRecord } from '../record/journal-record.ts';
import { migratedRecord, type StoredFailure, storedFailure } from '../record/migration.ts';

/** A line of a journal. */
interface JournalLine {
  /** Position of the line, from 0. */
  seq: number;
  /** `hash` of the line before, or {@link GENESIS} in the first line. */
  prev: string;
  /** Hex SHA-256 of `seq`, `prev` and the record's JSON, each followed by a line feed. */
  hash: string;
  record: JournalRecord;
}

export interface JournalContents {
  /** Those of a sealed journal lack the results. */
  records: JournalRecord[];
  /** All that is left of these results. */
  sealedFailures: StoredFailure[];
  lines: number;
  /** `hash` of the last line. */
  head: string;
  /** Bytes after the last complete line, written when the machine or the process died. */
  tornBytes: number;
  /** Length of the complete lines. */
  soundBytes: number;
}

/** Above this size, memory matters more than the time for collecting garbage. */
const LARGE_BYTES = 100_000_000;

const GENESIS = '0'.repeat(64);

/** The end of a line: the record, whose text is hashed as it stands there. */
const RECORD_KEY = ',"record":';

/**
 * The records of the open journal that was read last, and the hashes of their lines. A command reads a journal to make its plan, and
 * again once it has locked the folder. Both readings share their records, which take hundreds of megabytes in a large class.
 */
let latest: { hashes: readonly string[]; records: readonly JournalRecord[] } = { hashes: [], records: [] };

/**
 * Reads a journal. A torn last line is left out and counted.
 *
 * @throws LabsError when there is no journal, or when its chain is broken anywhere else. Then somebody has changed the
 * file.
 */
export function readJournal(path: string, { isSealed = false } = {}): JournalContents {
  const records: JournalRecord[] = [];
  const hashes: string[] = [];
  const sealedFailures: StoredFailure[] = [];
  const texts = new Map<string, string>();
  let [soundBytes, tornBytes] = [0, 0];
  const { size } = statSync(path);
  if (size > LARGE_BYTES) keepGarbageSmall();
  const progress = () => `reading the journal: ${Math.floor((100 * soundBytes) / size)} %`;
  for (const bytes of withProgress(readInputLines('journal', path), progress)) {
    if (bytes.at(-1) !== 0x0a) {
      tornBytes = bytes.length;
      break;
    }
    const seq = hashes.length;
    const place = `${path}:${seq + 1}`;
    const { hash, recordText } = readLine(
      bytes.toString('utf8', 0, bytes.length - 1),
      seq,
      hashes.at(-1) ?? GENESIS,
      place,
    );
    hashes.push(hash);
    soundBytes += bytes.length;
    const earlier = !isSealed && latest.hashes[seq] === hash ? latest.records[seq] : undefined;
    const stored = earlier ?? withSharedTexts(parsed(recordText) ?? null, texts);
    const record = isSealed ? migratedRecord(stored) : stored;
    if (record !== undefined) records.push(earlier ?? checked(record, place));
    else sealedFailures.push(...[storedFailure(stored) ?? []].flat());
  }
  if (!isSealed) latest = { hashes, records: [...records] };
  return { records, sealedFailures, lines: hashes.length, head: hashes.at(-1) ?? GENESIS, tornBytes, soundBytes };
}

/**
 * An append-only file of JSON lines, each with the hash of the line before. The journal is the truth about a class run.
 * A record is on the disk once the promise of its `append` has resolved.
 */
export class Journal {
  readonly #file: FileHandle;
  #seq: number;
  #head: string;
  /** Lines that are not part of any write yet. */
  #waiting = '';
  /** The write that will include the waiting lines. */
  #nextFlush: Promise<void> | undefined;
  #flush: Promise<void> = Promise.resolve();

  private constructor(file: FileHandle, { lines, head }: Pick<JournalContents, 'lines' | 'head'>) {
    this.#file = file;
    this.#seq = lines;
    this.#head = head;
  }

  /**
   * Opens a journal for appending, or creates an empty one. A torn last line is cut off.
   *
   * @throws LabsError as {@link readJournal} does.
   */
  static async open(path: string, options?: { isSealed: boolean }): Promise<{ journal: Journal } & JournalContents> {
    const contents = existsSync(path)
      ? readJournal(path, options)
      : { records: [], sealedFailures: [], lines: 0, head: GENESIS, tornBytes: 0, soundBytes: 0 };
    const file = await open(path, 'a');
    if (contents.tornBytes > 0) await file.truncate(contents.soundBytes);
    return { journal: new Journal(file, contents), ...contents };
  }

  /** Resolves when the record is on the disk. Records appended meanwhile share one write. */
  append(record: JournalRecord): Promise<void> {
    checkRecord(record);
    const seq = this.#seq++;
    const text = JSON.stringify(record);
    const prev = this.#head;
    this.#head = hashOf(seq, prev, text);
    this.#waiting += `{"seq":${seq},"prev":"${prev}","hash":"${this.#head}"${RECORD_KEY}${text}}\n`;
    this.#nextFlush ??= this.#flush.then(() => {
      this.#flush = this.#write();
      return this.#flush;
    });
    return this.#nextFlush;
  }

  async close(): Promise<void> {
    await this.#nextFlush;
    await this.#flush;
    await this.#file.close();
  }

  async #write(): Promise<void> {
    const text = this.#waiting;
    this.#waiting = '';
    this.#nextFlush = undefined;
    await this.#file.appendFile(text);
    await this.#file.datasync();
  }
}

function hashOf(seq: number, prev: string, recordText: string): string {
  return sha256(`${seq}\n${prev}\n${recordText}\n`);
}

/** @throws LabsError that names the line, unless it follows from the one before it. */
function readLine(text: string, seq: number, prev: string, place: string): { hash: string; recordText: string } {
  const recordAt = text.indexOf(RECORD_KEY);
  const line = parsed(text.slice(0, recordAt) + text.slice(-1)) as Partial<JournalLine> | undefined;
  const recordText = text.slice(recordAt + RECORD_KEY.length, -1);
  if (line?.seq !== seq || line.prev !== prev || line.hash !== hashOf(seq, prev, recordText)) {
    throw new LabsError('broken-journal', `${place}: this line breaks the journal’s hash chain`, {
      hint: 'the journal has been changed since labs wrote it: restore it from a copy, or grade again with --fresh',
    });
  }
  return { hash: line.hash, recordText };
}

function checked(record: unknown, place: string): JournalRecord {
  try {
    checkRecord(record);
    return record;
  } catch (cause) {
    throw new LabsError('broken-journal', `${place}: labs cannot read this record: ${(cause as Error).message}`, {
      hint: 'another version of labs wrote it: use that one, which `labsVersion` in run.json names, or grade again with --fresh',
      cause,
    });
  }
}

function parsed(text: string): unknown {
  return orElse(() => JSON.parse(text) ?? undefined, undefined);
}

/** Makes equal strings in a parsed value one string. Most of a journal repeats: rules, hints, digests and quoted lines. */
function withSharedTexts(value: unknown, texts: Map<string, string>): unknown {
  if (typeof value === 'string') {
    const shared = texts.get(value);
    if (shared === undefined) texts.set(value, value);
    return shared ?? value;
  }
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Record<string, unknown>;
  for (const key of Object.keys(fields)) fields[key] = withSharedTexts(fields[key], texts);
  return value;
}
