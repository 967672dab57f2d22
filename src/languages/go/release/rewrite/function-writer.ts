import { known } from '../../../../base/assert.ts';
import type { Writer } from '../../wasm/wasm-format.ts';
import { type Branch, CALL, type GoFunction, returnAddressOf, skipsBarrier } from './go-function.ts';
import { accessOf, has, numberAt, OP, skip, writeConstant } from './wasm-instructions.ts';

const NO_RESULT = 0x40;

/** Pieces that follow each other: a single one, a loop, or all. */
interface Span {
  first: number;
  last: number;
  isLoop: boolean;
}

/** Says whether the condition at a position of the output usually holds. */
export interface Hint {
  at: number;
  isLikely: boolean;
}

/** Go adds a number to its stack pointer, the local variable 1, as to any other pointer: in 64 bits. */
const SUM_START = [OP.localGet, 1, OP.i64ExtendUnsigned, OP.i64Const];
const SUM_END = [OP.i64Add, OP.i32Wrap];
/** The bit in the last byte of a number that makes it negative. */
const SIGN = 0x40;

/**
 * Writes a function of Go anew. A jump forward leaves its blocks directly, and a jump backward has a loop of its own.
 * Tables remain for the ways into the middle of the function or of a loop. The local variable 0 has Go's value for
 * those, and zero for the way to the first piece. All guards that call the same function share one call, at the end.
 */
export class FunctionWriter {
  readonly #function: GoFunction;
  readonly #out: Writer;
  readonly #hints: Hint[] = [];
  /** Piece → the first piece that jumps to it; -1 for an entry. */
  readonly #firstSource: number[];
  /** Piece → the last piece of the loop that begins with it; -1 if none does. */
  readonly #loopEnd: number[];
  readonly #firstPanic: number;
  /** Piece → the block or the loop that leads there from where the writer is, and the piece at which that arrives. */
  readonly #ways: { level: number; first: number }[];
  /** Number of a function that guards call → the level of the block behind which that call is. */
  readonly #guardLevels = new Map<number, number>();
  /** Number of blocks and loops that the writer has open. */
  #level = 0;

  constructor(read: GoFunction, out: Writer) {
    const { pieces, table } = read;
    const firstSource = pieces.map(({ isEntry }) => (isEntry ? -1 : pieces.length));
    const loopEnd = pieces.map(() => -1);
    pieces.forEach(({ branches }, from) => {
      for (const { kind, operand } of branches) {
        if (kind !== 'jump') continue;
        const to = table[operand]!;
        if (to <= from) loopEnd[to] = from;
        else firstSource[to] = Math.min(firstSource[to]!, from);
      }
    });
    // A loop must contain all loops that begin in it.
    for (let first = pieces.length - 1; first >= 0; first--) {
      for (let at = first + 1; at <= loopEnd[first]!; at++) loopEnd[first] = Math.max(loopEnd[first]!, loopEnd[at]!);
    }
    this.#function = read;
    this.#out = out;
    this.#firstSource = firstSource;
    this.#loopEnd = loopEnd;
    this.#firstPanic = pieces.findLastIndex(({ leadsOn }) => leadsOn) + 1;
    this.#ways = new Array(pieces.length);
  }

  write(): Hint[] {
    const { body, start, pieces } = this.#function;
    if (body[start - 2] === OP.loop && body[start - 1] === NO_RESULT) {
      this.#out.copy(body, 0, start - 2);
      this.#out.instruction(OP.block, NO_RESULT);
    } else this.#out.copy(body, 0, start);
    for (const { branches } of pieces) {
      for (const { kind, operand } of branches) {
        if (kind === 'guard' && !this.#guardLevels.has(operand)) this.#guardLevels.set(operand, this.#open(OP.block));
      }
    }
    this.#span({ first: 0, last: pieces.length - 1, isLoop: false });
    for (const callee of [...this.#guardLevels.keys()].reverse()) this.#guardCall(callee);
    this.#out.copy(body, pieces[pieces.length - 1]!.end);
    return this.#hints;
  }

  #span(span: Span): void {
    const loop = span.isLoop ? { level: this.#open(OP.loop), first: span.first } : undefined;
    const parts = this.#partsOf(span);
    for (const { first, last } of parts.toReversed()) {
      const way = { level: this.#open(OP.block), first };
      for (let at = first; at <= last; at++) this.#ways[at] = way;
    }
    this.#table(span);
    if (loop !== undefined) this.#ways[span.first] = loop;
    for (const part of parts) {
      if (part.isLoop) this.#aim(0);
      this.#close();
      if (part.isLoop) this.#span(part);
      else this.#piece(part.first);
    }
    if (span.isLoop) this.#close();
  }

  #partsOf(span: Span): Span[] {
    const parts: Span[] = [];
    for (let first = span.first; first <= span.last;) {
      const isLoop = this.#loopEnd[first]! >= 0 && !(span.isLoop && first === span.first);
      const last = isLoop ? this.#loopEnd[first]! : first;
      parts.push({ first, last, isLoop });
      first = last + 1;
    }
    return parts;
  }

  /** Leads from outside of a span to a piece in it. A piece that nobody should ask for ends the program. */
  #table({ first, last }: Span): void {
    const out = this.#out;
    const { table } = this.#function;
    const isEntered = (piece: number) => piece === first || this.#firstSource[piece]! < first;
    let lastEntered = last;
    while (!isEntered(lastEntered)) lastEntered--;
    if (lastEntered === first) return;
    const [least, most] = [table.indexOf(first), table.lastIndexOf(last)];
    out.instruction(OP.localGet, 0);
    out.byte(OP.i32Eqz);
    this.#hint(true);
    out.instruction(OP.brIf, 0);
    this.#open(OP.block);
    out.instruction(OP.localGet, 0);
    writeConstant(out, least);
    out.byte(OP.i32Sub);
    out.instruction(OP.brTable, most - least);
    for (let value = least; value <= most; value++) {
      const piece = table[value]!;
      out.number(isEntered(piece) ? this.#level - this.#ways[piece]!.level : 0);
    }
    this.#close();
    out.byte(OP.unreachable);
  }

  #piece(index: number): void {
    const { body, pieces } = this.#function;
    const { start, end, branches } = pieces[index]!;
    let at = start;
    for (let i = 0; i < branches.length; i++) {
      const branch = branches[i]!;
      copyShorter(body, at, branch.ifAt < 0 ? branch.start : branch.ifAt, this.#out);
      at = branch.end;
      if (branch.kind === 'jump') this.#jump(branch, branches[i + 1]);
      else if (branch.kind === 'guard') this.#guard(branch);
      else this.#unwind(branch);
    }
    copyShorter(body, at, end, this.#out);
  }

  #jump(jump: Branch, otherwise: Branch | undefined): void {
    const { start, ifAt, operand, depth } = jump;
    const isLikely = this.#isPanic(otherwise) || skipsBarrier(this.#function, jump);
    if (ifAt >= 0 && isLikely !== this.#isPanic(jump)) this.#hint(isLikely);
    if (ifAt >= 0) this.#out.copy(this.#function.body, ifAt, start);
    const to = this.#function.table[operand]!;
    const { level, first } = this.#ways[to]!;
    if (this.#loopEnd[first]! >= 0) this.#aim(first === to ? 0 : operand);
    this.#out.instruction(OP.br, this.#level + depth - level);
  }

  #isPanic(branch: Branch | undefined): boolean {
    return branch?.kind === 'jump' && this.#function.table[branch.operand]! >= this.#firstPanic;
  }

  #unwind({ depth, operand }: Branch): void {
    this.#hint(false);
    this.#out.instruction(OP.brIf, this.#level + depth + operand);
  }

  /** Leaves the return address in the local variable 0, and goes to the shared call. */
  #guard(guard: Branch): void {
    this.#hint(false);
    this.#open(OP.if);
    this.#aim(returnAddressOf(this.#function, guard));
    const level = known(this.#guardLevels.get(guard.operand), 'block for the call of a guard');
    this.#out.instruction(OP.br, this.#level + guard.depth - level);
    this.#close();
  }

  #guardCall(callee: number): void {
    const out = this.#out;
    // Go never runs past the last piece of a function.
    out.byte(OP.unreachable);
    this.#close();
    for (const byte of [...CALL.push, OP.localGet, 0, OP.i64ExtendUnsigned, ...CALL.enter]) out.byte(byte);
    out.number(callee);
    out.byte(OP.return);
  }

  #hint(isLikely: boolean): void {
    this.#hints.push({ at: this.#out.at, isLikely });
  }

  #aim(value: number): void {
    writeConstant(this.#out, value);
    this.#out.instruction(OP.localSet, 0);
  }

  #open(op: number): number {
    this.#out.instruction(op, NO_RESULT);
    return ++this.#level;
  }

  #close(): void {
    this.#out.byte(OP.end);
    this.#level--;
  }
}

/**
 * Copies code of Go without its detours through 64 bits, which V8 would take, too. A condition is tested as it is, and
 * a load or store in the stack gets the number that Go adds to the stack pointer as its offset.
 */
export function copyShorter(body: Uint8Array, start: number, end: number, out: Writer): void {
  let copied = start;
  for (let before = start, at = start; at < end; before = at, at = skip(body, at)) {
    if (body[at] !== OP.i64ExtendUnsigned) continue;
    const next = body[at + 1];
    if (next === OP.i64Eqz || next === OP.i32Wrap) {
      out.copy(body, copied, at);
      if (next === OP.i64Eqz) out.byte(OP.i32Eqz);
      copied = ++at + 1;
    } else if (has(body, before, SUM_START)) {
      const sum = skip(body, at + 1);
      const access = has(body, sum, SUM_END) && body[sum - 1]! < SIGN ? accessOf(body, sum + SUM_END.length) : -1;
      if (access < 0) continue;
      out.copy(body, copied, at);
      copyShorter(body, sum + SUM_END.length, access, out);
      // The opcode and the alignment stay.
      out.copy(body, access, access + 2);
      out.number(numberAt(body, at + 2) + numberAt(body, access + 2));
      at = access;
      copied = skip(body, access);
    }
  }
  out.copy(body, copied, end);
}
