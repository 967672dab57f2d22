import { testerTraits } from '../../testkit/lab-test/tester-traits.ts';

/** The content of a snapshot as the harness makes it, in the role of the service. */
export interface SnapshotContent {
  lastIncludedIndex: number;
  /** Commands at 1 … lastIncludedIndex, as JSON texts. */
  commands: string[];
}

/**
 * Snapshots as the course's tester encodes them, since a Raft in Go may look inside. Bytes are texts with one character for
 * each byte. They are never decoded: Raft may only return bytes that it was given.
 */
export class CourseSnapshots {
  readonly #hasWholeLog: boolean;
  readonly #made = new Map<string, SnapshotContent>();

  constructor(year: number | undefined) {
    this.#hasWholeLog = testerTraits(year).snapshotsWholeLog;
  }

  encode(content: SnapshotContent): string {
    const bytes = this.#hasWholeLog
      ? gobInt(content.lastIncludedIndex) + gobSlice(['null', ...content.commands])
      : this.#lastCommand(content);
    this.#made.set(bytes, content);
    return bytes;
  }

  /** Undefined for bytes that the service has not made. */
  contentOf(bytes: string): SnapshotContent | undefined {
    return this.#made.get(bytes);
  }

  /** The course's snapshot is always a number, and ours must tell its index. So the index stands in for other commands. */
  #lastCommand({ lastIncludedIndex, commands }: SnapshotContent): string {
    const command: unknown = JSON.parse(commands.at(-1) ?? 'null');
    const bytes = typeof command === 'number' && command > lastIncludedIndex ? gobInt(command) : undefined;
    const index = (bytes && this.#made.get(bytes)?.lastIncludedIndex) ?? lastIncludedIndex;
    return bytes !== undefined && index === lastIncludedIndex ? bytes : gobInt(lastIncludedIndex);
  }
}

/** The argument of a call that gives a program in Go these bytes (`looseByte` in `src/languages/go/guest/node/json.go`). */
export function asGoArgument(bytes: string): string {
  return bytes.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
}

// The format is described in the documentation of Go's package encoding/gob.
const INT_TYPE = 2;
const STRING_TYPE = 6;
/** The first type that a process defines. */
const SLICE_TYPE = 64;
/** Defines that type as `[]interface{}`. */
const SLICE_DEFINITION = '\x7f\x02\x01\x02\xff\x80\x00\x01\x10\x00\x00';

function gobInt(value: number): string {
  return counted(`${signed(INT_TYPE)}\0${signed(value)}`);
}

/** @param commands as JSON texts. */
function gobSlice(commands: readonly string[]): string {
  const elements = commands.map((command) => gobInterface(JSON.parse(command))).join('');
  return counted(SLICE_DEFINITION) + counted(`${signed(SLICE_TYPE)}\0${unsigned(commands.length)}${elements}`);
}

function gobInterface(value: unknown): string {
  if (value === null) return counted('');
  if (Number.isInteger(value)) return counted('int') + signed(INT_TYPE) + counted(`\0${signed(Number(value))}`);
  const text = Buffer.from(String(value)).toString('latin1');
  return counted('string') + signed(STRING_TYPE) + counted(`\0${counted(text)}`);
}

function counted(bytes: string): string {
  return unsigned(bytes.length) + bytes;
}

function signed(value: number): string {
  const whole = BigInt(value);
  return unsigned(whole < 0n ? (~whole << 1n) | 1n : whole << 1n);
}

function unsigned(value: number | bigint): string {
  if (value < 128) return String.fromCharCode(Number(value));
  const hex = value.toString(16);
  const bytes = Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex').toString('latin1');
  return String.fromCharCode(256 - bytes.length) + bytes;
}
