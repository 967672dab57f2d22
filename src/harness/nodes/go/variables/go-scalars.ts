import { quoted, UNREAD } from '../../variables/value.ts';
import { type GoMemory, type GoType, KIND } from './go-types.ts';

const NS_PER_MS = 1e6;
/** Seconds from the year 1 to virtual time zero (`go-clock.ts`). */
const EPOCH_S = 62_135_596_800 + 1_641_859_200;

/** The text of a value without parts; undefined for other values. */
export function scalarAt({ view, bytes }: GoMemory, { kind, size, name }: GoType, at: number): string | undefined {
  if (kind === KIND.bool) return String(view.getUint8(at) !== 0);
  if (kind <= KIND.uintptr) {
    const isSigned = kind <= KIND.int64;
    if (size !== 8) return String(isSigned ? bytes.readIntLE(at, size) : bytes.readUIntLE(at, size));
    if (name === 'time.Duration') return showNs(view.getBigInt64(at, true));
    if (view.getUint32(at + 4, true) === 0) return String(view.getUint32(at, true));
    return String(isSigned ? view.getBigInt64(at, true) : view.getBigUint64(at, true));
  }
  switch (kind) {
    case KIND.float32:
      return showFloat32(view.getFloat32(at, true));
    case KIND.float64:
      return String(view.getFloat64(at, true));
    case KIND.complex64:
      return showComplex(showFloat32(view.getFloat32(at, true)), showFloat32(view.getFloat32(at + 4, true)));
    case KIND.complex128:
      return showComplex(String(view.getFloat64(at, true)), String(view.getFloat64(at + 8, true)));
    case KIND.string: {
      const [start, length] = [view.getUint32(at, true), view.getUint32(at + 8, true)];
      if (start + length > bytes.length) return UNREAD;
      return quoted(length, (from, to) => bytes.toString('utf8', start + from, start + to));
    }
    case KIND.struct:
      return name === 'time.Time' ? showTime(view, at) : undefined;
    default:
      return undefined;
  }
}

/** A time on the node's clock, which begins with the run. */
function showTime(view: DataView, at: number): string {
  const [wall, rest] = [view.getBigUint64(at, true), view.getBigInt64(at + 8, true)];
  if (wall >> 63n === 1n) return `at ${showNs(rest)}`;
  return wall === 0n && rest === 0n ? 'zero time' : `at ${showNs((rest - BigInt(EPOCH_S)) * 1_000_000_000n + wall)}`;
}

function showNs(ns: bigint): string {
  return `${Math.round((Number(ns) / NS_PER_MS) * 1000) / 1000} ms`;
}

/** The fewest digits that name the number, as Go prints it. */
function showFloat32(value: number): string {
  const exact = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return String(exact.find((candidate) => Math.fround(candidate) === value) ?? value);
}

function showComplex(real: string, imaginary: string): string {
  return `(${real}${imaginary.startsWith('-') ? '' : '+'}${imaginary}i)`;
}
