import type { ProcessFiles } from './files/process-files.ts';
import type { JsValues } from './js-values.ts';
import type { MemoryPiece } from './wasm-sections.ts';

/** The state of a Go program between two events: what an instance of its module begins with. */
export interface ProgramImage {
  memory: readonly MemoryPiece[];
  /** Length of the memory that the program has taken, with its empty parts; 0: what the module begins with. */
  memoryBytes: number;
  /** Values of the module's global variables; empty: those that it gives them. */
  globals: readonly unknown[];
  /** The values of JavaScript that it holds. */
  values: JsValues;
  /** Undefined: it has used none. */
  files?: ProcessFiles | undefined;
  /** Address of the mailbox, in words of four bytes; 0 when there is none yet. */
  mailbox: number;
  /** The notes of a program that has ended before its first event. */
  lastWords?: string;
}

/** Memory is copied in pieces of this size: most of it is empty. */
const PIECE_BYTES = 4_096;

/** The parts of a memory that hold anything, as views of it. Neighbours are one piece. */
export function piecesOf(memory: Uint8Array): MemoryPiece[] {
  const empty = Buffer.alloc(PIECE_BYTES);
  const pieces: MemoryPiece[] = [];
  let start = -1;
  for (let at = 0; at < memory.length + PIECE_BYTES; at += PIECE_BYTES) {
    const isEmpty = at >= memory.length || empty.compare(memory, at, Math.min(at + PIECE_BYTES, memory.length)) === 0;
    if (!isEmpty && start < 0) start = at;
    if (!isEmpty || start < 0) continue;
    pieces.push({ at: start, bytes: memory.subarray(start, at) });
    start = -1;
  }
  return pieces;
}
