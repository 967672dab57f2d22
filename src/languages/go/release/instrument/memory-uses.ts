import { GOROUTINE_GLOBAL } from '../../wasm/hooks/hooks.ts';
import { numberAt, OP } from '../rewrite/wasm-instructions.ts';
import { type FunctionCode, next } from './function-code.ts';

/** One use of memory by an instruction. A copy has two. */
export interface MemoryUse {
  /** Position of the instruction. */
  at: number;
  /** The position at which its base address is on top of WebAssembly's stack. */
  addressAt: number;
  offset: number;
  size: number;
  isWrite: boolean;
}

/** A value on WebAssembly's stack. */
interface Value {
  end: number;
  /** It points into the goroutine's stack, or to the goroutine itself. */
  isPrivate: boolean;
  constant?: number;
}

/** Bytes of the loads and stores, in the order of their opcodes. */
const SIZES = [4, 8, 4, 8, 1, 1, 2, 2, 1, 1, 2, 2, 4, 4, 4, 8, 4, 8, 1, 2, 1, 2, 4];
const [SELECT, MEMORY_SIZE, MEMORY_COPY, MEMORY_FILL] = [0x1b, 0x3f, 10, 11];
/** Ranges of the opcodes that make one value of two. */
const BINARY = [
  [0x46, 0x4f],
  [0x51, 0x66],
  [0x6a, 0x78],
  [0x7c, 0x8a],
  [0x92, 0x98],
  [0xa0, 0xa6],
] as const;
const TAKES_ONE: ReadonlySet<number> = new Set([
  OP.localSet,
  OP.globalSet,
  OP.drop,
  OP.if,
  OP.brIf,
  OP.brTable,
  OP.return,
]);

/** Go keeps the stack pointer in these variables. */
export const [STACK_LOCAL, STACK_GLOBAL] = [1, 0];

const found = new WeakMap<FunctionCode, readonly MemoryUse[]>();

/** Finds the loads and stores of a function that may be of shared memory. Three plans ask for them. */
export function memoryUses(code: FunctionCode): readonly MemoryUse[] {
  const uses = found.get(code) ?? findUses(code);
  found.set(code, uses);
  return uses;
}

function findUses({ body, start, callees }: FunctionCode): MemoryUse[] {
  const uses: MemoryUse[] = [];
  const stack: Value[] = [];
  let [at, end] = [start, start];
  const pop = (): Value => stack.pop() ?? { end: 0, isPrivate: true };
  const push = (isPrivate = false) => stack.push({ end, isPrivate });
  const use = (address: Value, offset: number, size: number, isWrite: boolean) => {
    if (!address.isPrivate && size > 0) uses.push({ at, addressAt: address.end, offset, size, isWrite });
  };
  const move = (source: 'memory' | 'value') => {
    const size = pop().constant ?? 0;
    if (source === 'value') pop();
    else use(pop(), 0, size, false);
    use(pop(), 0, size, true);
  };
  for (; at < body.length; at = end) {
    const op = body[at]!;
    end = next(body, at);
    if (op >= OP.firstLoad && op <= OP.lastStore) {
      const isStore = op >= OP.firstStore;
      if (isStore) pop();
      use(pop(), numberAt(body, at + 2), SIZES[op - OP.firstLoad]!, isStore);
      if (!isStore) push();
    } else if (op === OP.prefix && body[at + 1] === MEMORY_COPY) move('memory');
    else if (op === OP.prefix && body[at + 1] === MEMORY_FILL) move('value');
    else if (op === OP.call) {
      const { parameters, results } = callees[numberAt(body, at + 1)]!;
      stack.length = Math.max(0, stack.length - parameters);
      if (results > 0) push();
    } else if (op === OP.i32Const || op === OP.i64Const)
      stack.push({ end, isPrivate: false, constant: numberAt(body, at + 1) });
    else if (op === OP.localGet) push(body[at + 1] === STACK_LOCAL);
    else if (op === OP.globalGet) push(body[at + 1] === STACK_GLOBAL || body[at + 1] === GOROUTINE_GLOBAL);
    else if (op === OP.f32Const || op === OP.f64Const || op === MEMORY_SIZE) push();
    else if (TAKES_ONE.has(op)) pop();
    else if (op === OP.localTee || op === OP.i32Wrap || op === OP.i64ExtendUnsigned) stack.push({ ...pop(), end });
    else if (op === OP.i64Add) push([pop(), pop()].some(({ isPrivate }) => isPrivate));
    else if (op === SELECT || op === OP.callIndirect || op > MEMORY_SIZE) {
      const isBinary = op === OP.callIndirect || BINARY.some(([from, to]) => op >= from && op <= to);
      for (let inputs = op === SELECT ? 3 : isBinary ? 2 : 1; inputs > 0; inputs--) pop();
      push();
    }
  }
  return uses;
}
