import { numberAt, OP } from '../rewrite/wasm-instructions.ts';
import type { FunctionCode } from './function-code.ts';
import type { ListedInstruction } from './listing.ts';
import { memoryUses } from './memory-uses.ts';

/** Instructions of one line that follow each other, and that no jump leads between. */
export interface PartOfLine {
  /** As of a site. */
  place: string;
  /** Position of the first instruction. */
  at: number;
  /** Does it call, store, jump, return, or go on after a call? */
  acts: boolean;
  /** Is it the panic after a failed check? */
  fails: boolean;
  /** Position of the `if` with which it ends, unless that only checks an index or the like. */
  branch?: number;
}

/** An instruction outside of any `if`. @see GoFunction for the pieces of a function */
interface Outer extends Pick<ListedInstruction, 'pc' | 'op' | 'operand'> {
  at: number;
  /** Of an `if` that jumps: the address of the target. */
  target: number | undefined;
}

const FAILED_CHECK = /^runtime\.(go)?[pP]anic(Index|Slice|Bounds|Extend|divide|shift|dottype|makeslice)/;
const ACTS = /^(Call|CallIndirect|Br|Return|Nop)$/;

export function partsOfLines(code: FunctionCode): PartOfLine[] {
  const pieces = piecesOf(code);
  const fails = (piece: readonly Outer[] = []) =>
    piece.some(({ op, operand }) => op === 'Call' && FAILED_CHECK.test(operand));
  const failing = new Set(pieces.filter(fails).flatMap((piece) => piece.map(({ pc }) => pc)));
  const stores = new Set(memoryUses(code).flatMap(({ at, isWrite }) => (isWrite ? [at] : [])));
  const parts: PartOfLine[] = [];
  for (const [number, piece] of pieces.entries()) {
    const branch = piece.findLast(({ target }) => target !== undefined);
    // The other way of a branch is a jump right after it, or the next piece.
    const jump = branch && piece.find(({ at, op }) => at > branch.at && op === 'I32Const');
    const otherWayFails =
      jump === undefined ? fails(pieces[number + 1]) : failing.has(numberAt(code.body, jump.at + 1));
    const isCheck = branch !== undefined && (failing.has(branch.target ?? -1) || otherWayFails);
    const call = pieces[number - 1]?.findLast(({ op }) => op !== 'BrIf');
    const caller = call?.op.startsWith('Call') ? code.siteAt(call.at).place : undefined;
    const isPanic = fails(piece);
    let part: PartOfLine | undefined;
    for (const instruction of piece) {
      const { at, op } = instruction;
      const { place } = code.siteAt(at);
      if (part?.place !== place)
        parts.push((part = { place, at, acts: instruction === piece[0] && place === caller, fails: isPanic }));
      if (instruction === branch && !isCheck) part.branch = at;
      part.acts ||= part.branch !== undefined || stores.has(at) || (ACTS.test(op) && !(isCheck && op === 'Br'));
    }
  }
  return parts;
}

function piecesOf({ body, listed }: FunctionCode): Outer[][] {
  const instructions = [...listed];
  const pieces: Outer[][] = [[]];
  let depth = 0;
  const first = instructions.findIndex(([at]) => body[at] === OP.brTable) + 1;
  for (let position = first; position < instructions.length; position++) {
    const [at, instruction] = instructions[position]!;
    const op = body[at];
    if (op === OP.end && depth === 0) pieces.push([]);
    else if (op === OP.end) depth--;
    else if (depth === 0) {
      const [constant, jump] = [instructions[position + 1], instructions[position + 2]];
      const jumps = op === OP.if && constant?.[1].op === 'I32Const' && jump?.[1].op === 'Br';
      const target = jumps ? numberAt(body, constant[0] + 1) : undefined;
      pieces.at(-1)?.push({ pc: instruction.pc, op: instruction.op, operand: instruction.operand, at, target });
    }
    if (op === OP.if) depth++;
  }
  return pieces;
}
