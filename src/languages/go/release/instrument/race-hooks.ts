import { WAYS, type Way } from '../../../../harness/nodes/data-race.ts';
import { CALLED, CALLED_BITS } from '../../wasm/races/signals.ts';
import { numberAt, OP } from '../rewrite/wasm-instructions.ts';
import type { FunctionCode, HookPlan, Insertion } from './function-code.ts';
import { memoryUses } from './memory-uses.ts';
import type { Callee } from './module-functions.ts';

/** Files of which nothing counts, also where they are inlined into the student's functions. */
const HIDDEN = /(^|\/)(labs_\w+\.go$|(sync|runtime|internal|reflect)\/)/;
/** The atomic operations inside these order nothing: they tell the detector themselves what they order. */
const PRIMITIVES =
  /^(runtime|internal_runtime_\w+)\.|^sync_atomic\.([A-Z]|__Value_)|^(internal_)?sync\.__(Mutex|RWMutex|WaitGroup|[Pp]ool\w*)_/;
/** The functions of `sync.Map`. A call of one counts as a whole, but `Range` may wait between two elements. */
const SYNC_MAP = '^(?:sync\\.__(?:Map|entry)_|internal_sync\\.__(?:HashTrieMap|entry|indirect)_.*)\\.';
const [IN_SYNC_MAP, RANGING] = [new RegExp(SYNC_MAP), new RegExp(`${SYNC_MAP}(Range|iter|load$)`)];
/** Their pools and caches are in nearly every step, and hold nothing that is watched. They would order everything. */
const BUSY = /^(reflect|fmt|log|encoding_gob)\.|_(labgob|labrpc)\./;
/** A pool of these would order all users of the package. What is watched in its objects is forgotten when they go back. */
const RECYCLING = /^encoding_json\./;

type Rule = readonly [callee: RegExp, called: number, counts: (caller: FunctionCode) => boolean];

/** labrpc and gob write to buffers all the time. Whoever shares one changes its length, so those stores are enough. */
const BUFFERS = /^(bytes\.__Buffer_|strings\.__Builder_)/;

const isWatched = (caller: FunctionCode) => caller.isWatched && !BUFFERS.test(caller.name);
const orders = ({ name }: FunctionCode) => !PRIMITIVES.test(name) && !IN_SYNC_MAP.test(name) && !BUSY.test(name);
const recycles = ({ name }: FunctionCode) => RECYCLING.test(name);

/** These copy the caller's bytes into a buffer that may come from a pool, so only the read counts. */
const READERS = /^(encoding_gob\.encUint8Array|bytes\.__Buffer_\.(Read|Write))$/;
export const copiesBytes = ({ name }: FunctionCode) => READERS.test(name);

const RULES: readonly Rule[] = [
  [/\.labsRace$/, CALLED.signal, () => true],
  [/^runtime\.memmove$/, CALLED.memmove, isWatched],
  [/^runtime\.memmove$/, CALLED.output, copiesBytes],
  [/^runtime\.memclr(NoHeap|Has)Pointers$/, CALLED.fill, isWatched],
  [/^runtime\.typedmemmove$/, CALLED.typedMove, isWatched],
  [/^runtime\.typedmemclr$/, CALLED.typedClear, isWatched],
  [/^runtime\.memequal$/, CALLED.memequal, isWatched],
  [/^runtime\.(chansend1|selectnbsend)$/, CALLED.send, isWatched],
  // The buffer of a system call.
  [/^syscall_js\.copyBytesToGo$/, CALLED.fill, () => true],
  [/^syscall_js\.copyBytesToJS$/, CALLED.output, () => true],
  [/^sync_atomic\.(__Value_\.)?Load/, CALLED.atomicLoad, orders],
  [/^sync_atomic\.Load/, CALLED.mapLoad, ({ name }) => RANGING.test(name)],
  [new RegExp(`${SYNC_MAP}Load$`), CALLED.mapLoad, orders],
  [new RegExp(`${SYNC_MAP}(Load[A-Z]|Store|Swap|Compare|Delete|Clear)`), CALLED.mapChange, orders],
  [/^sync_atomic\.(__Value_\.)?Store/, CALLED.atomicStore, orders],
  [/^sync_atomic\.(__Value_\.)?(Add|And|Or|Swap|CompareAndSwap)/, CALLED.atomicChange, orders],
  [/^sync\.__Pool_\.Get$/, CALLED.poolGet, (caller) => orders(caller) && !recycles(caller)],
  [/^sync\.__Pool_\.Put$/, CALLED.recycle, recycles],
  [/^sync\.__Pool_\.Put$/, CALLED.poolPut, orders],
];

/** The loads and stores of the student's functions, and of those that the library runs for them. */
export const accessHooks: HookPlan = (code, addSite) => {
  if (!code.isWatched) return [];
  return memoryUses(code).flatMap(({ at, addressAt, offset, size, isWrite }): Insertion[] => {
    const site = code.siteAt(at);
    if (site.place === '' && !code.standsIn && HIDDEN.test(code.listed.get(at)?.file ?? '')) return [];
    // gob and json write into buffers from a pool.
    if (BUFFERS.test(code.name) ? !isWrite || size < 8 : isWrite && code.name.startsWith('encoding_gob')) return [];
    const operand = addSite({ ...site, access: { offset, size, isWrite } });
    return [{ at: addressAt, hook: 'access', operand, hasValue: true }];
  });
};

const WAY_PATTERNS: readonly (readonly [Way, RegExp])[] = [
  ['rpc', /_(labrpc|labsnet)\./],
  ['gob', /_labgob\.|^encoding_gob\./],
  ['map', /^(runtime\.map|internal_runtime_maps\.|maps\.)/],
  ['channel', /^runtime\.(closechan|chansend|select)/],
  ['sync', /^(internal_)?sync\./],
  // A module may wrap the locks of sync, as go-deadlock does. Its `Lock` may be inlined, and leave a call of its `lock`.
  ['sync', /\.(try)?r?lock$/i],
  ['random', /^math_rand/],
  ['print', /^(fmt|log)\./],
];

/** The position in {@link WAYS} of the way in which a function uses memory for its caller. */
export function wayOf({ name }: Pick<FunctionCode, 'name'>): number {
  return WAYS.indexOf(WAY_PATTERNS.find(([, pattern]) => pattern.test(name))?.[0] ?? 'itself');
}

/**
 * The numbers of all unwatched functions that {@link callHooks} has a hook for, and of some others. A search for the bytes
 * of a call finds them without reading their instructions.
 */
export function hookedCallers(bodies: readonly Uint8Array[], callees: readonly Callee[]): Set<number> {
  const patterns = RULES.filter(([, , counts]) => counts !== isWatched && counts !== copiesBytes).map(
    ([{ source }]) => source,
  );
  const hooked = new RegExp(patterns.join('|'));
  const isHooked = Uint8Array.from(callees, ({ name }) => Number(hooked.test(name)));
  return new Set(bodies.flatMap((body, number) => (mayCall(body, isHooked) ? [number] : [])));
}

function mayCall(body: Uint8Array, isHooked: Uint8Array): boolean {
  for (let at = body.indexOf(OP.call); at >= 0; at = body.indexOf(OP.call, at + 1)) {
    // The last byte of a function is below 0x80, so the number ends in it.
    if (isHooked[numberAt(body, at + 1)] === 1) return true;
  }
  return false;
}

const rules = new WeakMap<Callee, readonly Rule[]>();

/** Signals, atomic operations, pools, and the copies and comparisons that the runtime makes. */
export const callHooks: HookPlan = (code) => {
  const insertions: Insertion[] = [];
  for (const at of code.calls) {
    const callee = code.callees[numberAt(code.body, at + 1)]!;
    let candidates = rules.get(callee);
    if (candidates === undefined) {
      candidates = RULES.filter(([pattern]) => pattern.test(callee.name));
      rules.set(callee, candidates);
    }
    const rule = candidates.find(([, , counts]) => counts(code));
    if (rule === undefined) continue;
    const bytes = callee.name.includes('Value') ? 0 : /(64|Uintptr|Pointer)$/.test(callee.name) ? 8 : 4;
    insertions.push({ at, hook: 'call', operand: rule[1] | (bytes << CALLED_BITS), hasValue: false });
  }
  return insertions;
};
