import {
  GOROUTINE_GLOBAL,
  HOOKS,
  type Hook,
  LISTENER_TYPE,
  slotOf,
  switchOf,
  TABLE_EXPORT,
} from '../../wasm/hooks/hooks.ts';
import { CALLED, CALLED_BITS, SIGNAL } from '../../wasm/races/signals.ts';
import { mapSections, Reader, SECTION, Writer } from '../../wasm/wasm-format.ts';
import { CODE, type Code, type CodeMap, firstPcOf, MAP_SECTION, type Site } from '../layouts/code-map.ts';
import { CALL } from '../rewrite/go-function.ts';
import { extend, has, numberAt, OP, skip, writeConstant } from '../rewrite/wasm-instructions.ts';
import { FunctionCode, type HookPlan, type Insertion, type ModuleCode } from './function-code.ts';
import type { ListedInstruction } from './listing.ts';
import { memoryUses, STACK_GLOBAL } from './memory-uses.ts';
import { readFunctions } from './module-functions.ts';
import { accessHooks, callHooks, copiesBytes, hookedCallers, wayOf } from './race-hooks.ts';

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

function partsOfLines(code: FunctionCode): PartOfLine[] {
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

/** `rf.mu`, `*p`, `rf.nextIndex[peer]` */
const NAME = String.raw`\*?[A-Za-z_]\w*(?:\.\w+|\[[^\]]*\])*`;
const LINE_CHARS_MAX = 400;

/** Statements that write to a variable, and calls that do. */
const WRITTEN = [
  String.raw`(?:^|[{;]|\bif|\bfor|\bcase)\s*(${NAME}(?:, ${NAME})*)\s*(?:\+\+|--|[-+*/%|&^]?=(?!=))`,
  String.raw`\b(?:delete|copy|close|clear|sort\.\w+|slices\.Sort\w*)\((${NAME})`,
  String.raw`\batomic\.\w+\(&(${NAME})`,
  String.raw`\.Call\(.*, &?(${NAME})\)`,
  String.raw`(${NAME})\.(?:Intn|Int31n?|Int63n?|Float64)\(`,
  String.raw`&(${NAME})\)`,
].map((source) => new RegExp(source));
/** `src/languages/go/guest/prepare/holds.go` */
const SITE = /(?<!defer )labsnode\.At\("([^"]*)"\)/;
const DECLARED = /^func\s+(?:\([^()]*\)\s*)?([^\s([]+)/;
const LOCKED = new RegExp(String.raw`(?<![\w.\]])(${NAME})\.(?:Try)?R?Lock\(\)`);

/**
 * The names that the student's lines give to what they write and to what they lock. A report needs them for local
 * variables, which have no names in the module.
 *
 * @param files import path → the text that was compiled.
 */
export function sourceNames(files: ReadonlyMap<string, string>): CodeMap['names'] {
  const names = {
    written: {} as Record<string, string>,
    locked: {} as Record<string, string>,
    declared: {} as Record<string, string>,
    held: {} as Record<string, string>,
  };
  for (const [file, text] of files) {
    for (const [index, whole] of text.split('\n').entries()) {
      const line = whole.slice(0, LINE_CHARS_MAX).replace(/\/\/.*/, '');
      const written = WRITTEN.map((pattern) => pattern.exec(line)?.[1]).find((name) => name !== undefined);
      const locked = LOCKED.exec(line)?.[1];
      const declared = DECLARED.exec(line)?.[1];
      const held = SITE.exec(line)?.[1] ?? (/\bfunc\b.*\{\s*$/.test(line) ? '' : undefined);
      if (held !== undefined) names.held[`${file}:${index + 1}`] = held;
      if (declared !== undefined) names.declared[`${file}:${index + 1}`] = declared;
      if (written !== undefined) names.written[`${file}:${index + 1}`] = written;
      if (locked !== undefined) names.locked[`${file}:${index + 1}`] = locked;
    }
  }
  return names;
}

/** Functions of the library that write through one of their first arguments. */
const WRITES_FOR_CALLER =
  /^runtime\.(map(assign|delete|clear)|memmove|memclr|typed(memmove|memclr|slicecopy)|closechan|chansend|chanrecv|selectnb)|^(sync_atomic|internal_runtime_atomic)\.(\w+\.)?(Store|Add|And|Or|Swap|CompareAndSwap)|^(sort|slices|container_\w+)\.|[sS]ync\.__(HashTrie)?Map.*\.(Store|Swap|Delete|LoadOr|LoadAnd|CompareAnd)|\.Decode$|\.Unmarshal$/;
/** Such a function may write through so many words of its arguments. */
const ARGUMENT_WORDS = 3;
/** Files of which no store is a variable of the student, also where they are inlined. */
const HIDDEN = /(^|\/)(labs\w*|sync|runtime)\/[^/]*$|\/labs_[^/]*$/;

/** The compiler's function for a `go` statement. Its line would seem to run again in the new goroutine. */
const STARTS_GOROUTINE = /\.gowrap\d+$/;

function isOwn({ code, isCanary }: FunctionCode): boolean {
  return code === CODE.own && !isCanary;
}

/**
 * A hook wherever another line of the student begins, wherever a jump or a return from a call arrives, and at each branch.
 * The optimiser moves loads and checks far from their statement, so a part of a line with nothing else gets no hook.
 */
const lineHooks: HookPlan = (code, addSite) => {
  if (!isOwn(code)) return [];
  const header = code.siteAt(code.listed.keys().next().value ?? 0).place;
  const parts = partsOfLines(code);
  const acting = new Set(parts.flatMap(({ place, acts, fails }) => (acts && !fails ? [place] : [])));
  const hook = (at: number, line: NonNullable<Site['line']>): Insertion => {
    const operand = addSite({ ...code.siteAt(at), line });
    return { at: besideCall(code.body, at), hook: 'line', operand, hasValue: false };
  };
  return parts.flatMap(({ place, at, acts, fails, branch }) => {
    if (place === '' || (place === header && STARTS_GOROUTINE.test(code.name)) || (!acts && acting.has(place)))
      return [];
    return [
      hook(at, place === header ? 'first' : fails ? 'panic' : 'later'),
      ...(branch === undefined || place === header ? [] : [hook(branch, 'branch')]),
    ];
  });
};

/** The rewrite knows a call by its first instructions, and the `nop`s before them. A hook among these moves to the `call` itself. */
function besideCall(body: Uint8Array, at: number): number {
  let start = has(body, at - 2, CALL.push) ? at - 2 : at;
  while (body[start] === OP.nop) start++;
  const enter = skip(body, start + CALL.push.length);
  return has(body, start, CALL.push) && has(body, enter, CALL.enter) ? enter + CALL.enter.length - 1 : at;
}

/** A hook at each store of the student's functions, and at each call with which they let the library write. */
const storeHooks: HookPlan = (code, addSite) => {
  if (!isOwn(code)) return [];
  const isShown = (at: number) => !HIDDEN.test(code.listed.get(at)?.file ?? '');
  const stores = memoryUses(code)
    .filter(({ at, isWrite }) => isWrite && isShown(at))
    .map(({ at, addressAt, offset, size }): Insertion => {
      const operand = addSite({ ...code.siteAt(at), access: { offset, size, isWrite: true } });
      return { at: addressAt, hook: 'store', operand, hasValue: true };
    });
  const calls = code.calls.flatMap((at): Insertion[] => {
    const name = code.callees[numberAt(code.body, at + 1)]?.name ?? '';
    if (!WRITES_FOR_CALLER.test(name)) return [];
    // A copy only reads through the argument after its destination.
    const words = name === 'runtime.memmove' ? 1 : name.startsWith('runtime.typed') ? 2 : ARGUMENT_WORDS;
    const operand = addSite({ ...code.siteAt(at), words, removes: /^runtime\.map(delete|clear)/.test(name) });
    return [{ at, hook: 'store', operand, hasValue: false }];
  });
  return [...stores, ...calls];
};

/** Hooks at the same position stand in this order. A plan sees the watched functions, and the {@link hookedCallers}. */
const PLANS: readonly HookPlan[] = [lineHooks, storeHooks, accessHooks, callHooks];

/** (value, operand) → value */
const GATE_TYPE = [0x60, 2, 0x7f, 0x7f, 1, 0x7f];
const KIND_TABLE = 1;

/**
 * Puts hooks into a module as Go's linker has written it, and adds the table of their sites. The module's data, heap and
 * stacks stay as they are, and so does every run. Each hook has a gate behind Go's functions.
 *
 * @param textOf reads a file of the student by its import path.
 */
export function instrument(
  file: Uint8Array,
  { listing, module }: Pick<ModuleCode, 'listing' | 'module'>,
  textOf: (file: string) => string,
): Buffer {
  const { callees, imported, types } = readFunctions(file);
  return mapSections(file, (id, content, addBefore) => {
    if (id === SECTION.custom) return undefined;
    const out = new Writer(2 * content.length);
    if (id === SECTION.type) {
      extend(out, content, 2);
      out.copy(Buffer.from([...LISTENER_TYPE, ...GATE_TYPE]));
    } else if (id === SECTION.function) {
      extend(out, content, HOOKS.length);
      for (const _ of HOOKS) out.number(types + 1);
    } else if (id === SECTION.export) {
      extend(out, content, 1);
      out.text(TABLE_EXPORT);
      out.instruction(KIND_TABLE, 0);
    } else if (id === SECTION.code) {
      const reader = new Reader(content, 0);
      const bodies = Array.from({ length: reader.number() }, () => reader.take(reader.number()));
      out.number(bodies.length + HOOKS.length);
      const { files, ...facts } = writeCode(bodies, { module, listing, callees, imported }, out);
      for (const hook of HOOKS) out.sized(() => writeGate(hook, types, facts.codes, out));
      const names = sourceNames(new Map([...files].map((path) => [path, textOf(path)])));
      const map = new Writer();
      map.text(MAP_SECTION);
      map.copy(Buffer.from(JSON.stringify({ ...facts, names, hasLines: files.size > 0 } satisfies CodeMap)));
      addBefore(SECTION.custom, map.bytes);
    } else return content;
    return out.bytes;
  });
}

function writeCode(bodies: readonly Uint8Array[], module: ModuleCode, out: Writer) {
  const map = { sites: [] as Site[], codes: [] as Code[], frames: [] as number[], ways: [] as number[] };
  const files = new Set<string>();
  const addSite = (site: Site) => map.sites.push(site) - 1;
  const hooked = hookedCallers(bodies, module.callees);
  for (const [number, body] of bodies.entries()) {
    const code = new FunctionCode(body, number, module);
    map.codes.push(code.code);
    map.frames.push(code.frameBytes);
    map.ways.push(wayOf(code));
    if (code.code === CODE.own) for (const { file } of code.listed.values()) if (code.isOwnFile(file)) files.add(file);
    // Nine in ten functions need no hook, and reading them would take most of the time.
    const plans = code.isWatched || hooked.has(number) || copiesBytes(code) ? PLANS : [];
    const insertions = plans.flatMap((plan) => plan(code, addSite)).sort((a, b) => a.at - b.at);
    out.sized(() => writeFunction(body, insertions, module.callees.length, out));
  }
  return { ...map, files };
}

/** @param firstGate the number of the first hook's gate. */
function writeFunction(body: Uint8Array, insertions: readonly Insertion[], firstGate: number, out: Writer): void {
  let copied = 0;
  for (const { at, hook, operand, hasValue } of insertions) {
    out.copy(body, copied, at);
    copied = at;
    if (!hasValue) out.instruction(OP.i32Const, 0);
    writeConstant(out, operand);
    out.instruction(OP.call, firstGate + HOOKS.indexOf(hook));
    if (!hasValue) out.byte(OP.drop);
  }
  out.copy(body, copied);
}

const [NO_RESULT, LOAD_32, LOAD_16, NOT_EQUAL, AND, OR] = [0x40, 0x28, 0x2f, 0x47, 0x71, 0x72];
/** Offsets from the stack pointer at a call of `labsRace`: of the signal, and of the function in the caller's address. */
const [SIGNAL_AT, CALLER_AT] = [8, 42];

/**
 * Writes the function that the sites of a hook call: (value, operand) → value. It calls the host if the hook's switch is on.
 *
 * @param type the number of the type `HookListener`.
 */
function writeGate(hook: Hook, type: number, codes: readonly Code[], out: Writer): void {
  const bytes = (...list: number[]) => out.copy(Buffer.from(list));
  // No local variables.
  bytes(0, OP.i32Const, 0, OP.i32Load8Unsigned, 0);
  out.number(switchOf(hook));
  bytes(OP.if, NO_RESULT);
  if (hook === 'call') {
    // Most signals are about the maps of gob and labrpc. A read or a write for an unwatched function ends here.
    bytes(OP.block, NO_RESULT, OP.localGet, 1);
    writeConstant(out, (1 << CALLED_BITS) - 1);
    bytes(AND, OP.i32Const, CALLED.signal, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_32, 0, SIGNAL_AT, OP.i32Const, 1, OR);
    bytes(OP.i32Const, SIGNAL.read | SIGNAL.write, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_16, 0, CALLER_AT);
    writeConstant(out, firstPcOf(0) >>> 16);
    out.byte(OP.i32Sub);
    out.instruction(OP.brTable, codes.length);
    out.copy(Uint8Array.from(codes, (code) => Number(code === CODE.other)));
    bytes(0, OP.end);
  }
  bytes(OP.localGet, 0, OP.globalGet, GOROUTINE_GLOBAL, OP.i32Wrap, OP.globalGet, STACK_GLOBAL, OP.localGet, 1);
  writeConstant(out, slotOf(hook));
  out.instruction(OP.callIndirect, type);
  bytes(0, OP.end, OP.localGet, 0, OP.end);
}
