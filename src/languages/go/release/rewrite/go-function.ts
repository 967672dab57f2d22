import { Reader } from '../../wasm/wasm-format.ts';
import { has, numberAt, OP, skip } from './wasm-instructions.ts';

/**
 * A function as Go's compiler writes it. A goroutine must be able to go on in the middle of a function. So every
 * function begins with a table of its pieces, and every jump goes through that table, even that of a plain `if`:
 *
 *     loop  block block block  local.get 0  br_table  end  piece 0  end  piece 1  end  piece 2  end
 *     a jump:  i32.const 2  local.set 0  br (the loop)
 *
 * @see Go's cmd/internal/obj/wasm/wasmobj.go
 */
export interface GoFunction {
  body: Uint8Array;
  /** Position of the first block around the table. */
  start: number;
  /** Value of the local variable 0 → its piece. */
  table: number[];
  pieces: Piece[];
}

export interface Piece {
  start: number;
  end: number;
  branches: Branch[];
  /** Can a call of the function go on here? */
  isEntry: boolean;
  /** Has the piece a jump or a return? Go puts its panics behind the last piece that has. */
  leadsOn: boolean;
}

export interface Branch {
  /**
   * - `jump` goes to another piece, by the value `operand`.
   * - `unwind` follows a call, and leaves the function if the goroutine has to wait. `operand` counts the blocks
   *   around all pieces.
   * - `guard` is a whole `if` that calls the function `operand`: for a nil pointer, or for a stack that must grow. Such
   *   a call always unwinds.
   */
  kind: 'jump' | 'unwind' | 'guard';
  start: number;
  end: number;
  /** Number of the piece's own blocks around the branch. */
  depth: number;
  operand: number;
  /** Position of the innermost `if` around a jump; -1 if there is none. */
  ifAt: number;
}

const TABLE_START = [OP.localGet, 0, OP.brTable];
const JUMP_MIDDLE = [OP.localSet, 0, OP.br];
/** A call begins with making room for its return address. */
const CALL_START = [OP.localGet, 1, OP.i32Const, 8, OP.i32Sub];
/** The parts of a call: before its return address, between that and the function's number, and up to its unwinding. */
export const CALL = {
  push: [...CALL_START, OP.localTee, 1, OP.globalSet, 0, OP.localGet, 1],
  enter: [OP.i64Store, 3, 0, OP.i32Const, 0, OP.call],
  leave: [OP.globalGet, 0, OP.localSet, 1, OP.brIf],
} as const;
/** A call through a pointer keeps the function's number in the local variable 0 while it pushes its argument. */
const KEPT_CALLEE = [OP.localSet, 0, OP.i32Const, 0];
/** i64.load32_u, and four instructions that compare with zero: Go asks whether it is not collecting garbage. */
const NO_COLLECTION = [0x35, 2, 0, 0x50, 0xad, 0x50, 0x45];

/** Does this jump lead past the extra work that a write has during a garbage collection? */
export function skipsBarrier({ body }: GoFunction, { ifAt }: Branch): boolean {
  return has(body, ifAt - NO_COLLECTION.length, NO_COLLECTION);
}

/** The address to which the call of a guard returns. */
export function returnAddressOf({ body }: GoFunction, { start }: Branch): number {
  return numberAt(body, start + 2 + CALL.push.length + 1);
}

/** Returns undefined for a function of another form. */
export function readFunction(body: Uint8Array): GoFunction | undefined {
  const reader = new Reader(body, 0);
  for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
  let { at } = reader;
  // The function copies the stack pointer first.
  while (body[at] === OP.globalGet || body[at] === OP.localSet) at = skip(body, at);
  let blocks = 0;
  let hasLoop = false;
  for (; body[at] === OP.block || body[at] === OP.loop; at += 2) {
    hasLoop ||= body[at] === OP.loop;
    blocks = body[at] === OP.loop ? 0 : blocks + 1;
  }
  if (!has(body, at, TABLE_START)) return undefined;
  reader.at = at + TABLE_START.length;
  const table: number[] = [];
  for (let left = reader.number(); left >= 0; left--) table.push(reader.number());
  const count = table[table.length - 1]! + 1;
  if (count > blocks || (hasLoop && count < blocks) || body[reader.at] !== OP.end) return undefined;
  const pieces: Piece[] = [];
  for (let before: Piece | undefined; pieces.length < count;) {
    const start = (before?.end ?? reader.at) + 1;
    const piece = readPiece(body, start, count - 1 - pieces.length, hasLoop ? table.length : 0);
    if (piece === undefined) return undefined;
    // A goroutine goes on after a call. After a panic, it goes on at the call that runs the deferred functions.
    piece.isEntry = !hasLoop || before === undefined || endsWithCall(before) || beginsWithCall(body, start);
    pieces.push(piece);
    before = piece;
  }
  return { body, start: at - 2 * count, table, pieces };
}

/**
 * @param later the number of pieces that follow. Each has a block around this one.
 * @param values the length of the table; 0 in a function without jumps.
 */
function readPiece(body: Uint8Array, start: number, later: number, values: number): Piece | undefined {
  const branches: Branch[] = [];
  let depth = 0;
  let ifAt = -1;
  let leadsOn = false;
  for (let at = start, end = 0; at < body.length; at = end) {
    const op = body[at]!;
    end = skip(body, at);
    // The writer changes the values of the local variable 0, so nothing may rely on those that jumps leave there.
    if (op === OP.localGet && body[at + 1] === 0 && !has(body, at - KEPT_CALLEE.length, KEPT_CALLEE)) return undefined;
    if (op > OP.call && op !== OP.i32Const) continue;
    const guard = op === OP.if ? readGuard(body, at, depth) : undefined;
    if (guard !== undefined) {
      branches.push(guard);
      end = guard.end;
      ifAt = -1;
    } else if (op >= OP.block && op <= OP.if) {
      depth++;
      ifAt = op === OP.if ? at : -1;
    } else if (op === OP.end) {
      if (depth-- === 0) return { start, end: at, branches, isEntry: false, leadsOn };
      ifAt = -1;
    } else if (op === OP.return) leadsOn = true;
    else if (op === OP.i32Const && values > 0 && has(body, end, JUMP_MIDDLE)) {
      if (numberAt(body, end + 3) !== depth + later) return undefined;
      end = skip(body, end + 2);
      branches.push({
        kind: 'jump',
        start: at,
        end,
        depth,
        operand: Math.min(numberAt(body, at + 1), values - 1),
        ifAt,
      });
      leadsOn = true;
      ifAt = -1;
    } else if ((op === OP.br || op === OP.brIf) && numberAt(body, at + 1) >= depth) {
      const operand = numberAt(body, at + 1) - depth - later;
      if (op === OP.br || operand < Math.sign(values)) return undefined;
      ifAt = -1;
      branches.push({ kind: 'unwind', start: at, end, depth, operand, ifAt });
    }
  }
  return undefined;
}

function readGuard(body: Uint8Array, start: number, depth: number): Branch | undefined {
  const address = start + 2 + CALL.push.length;
  if (!has(body, start + 2, CALL.push) || body[address] !== OP.i64Const) return undefined;
  const enter = skip(body, address);
  if (!has(body, enter, CALL.enter) || numberAt(body, address + 1) >= 2 ** 31) return undefined;
  const call = enter + CALL.enter.length - 1;
  const leave = skip(body, call);
  if (!has(body, leave, CALL.leave)) return undefined;
  const last = skip(body, leave + CALL.leave.length - 1);
  if (body[last] !== OP.end) return undefined;
  return { kind: 'guard', start, end: last + 1, depth, operand: numberAt(body, call + 1), ifAt: -1 };
}

function endsWithCall({ branches }: Piece): boolean {
  return branches.some(({ kind, depth }) => kind === 'unwind' && depth === 0);
}

function beginsWithCall(body: Uint8Array, start: number): boolean {
  let at = start;
  while (body[at] === OP.nop) at++;
  return has(body, at, CALL_START);
}
