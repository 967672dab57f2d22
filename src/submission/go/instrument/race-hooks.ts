import { WAYS, type Way } from '../../../harness/nodes/data-race.ts';
import { CALLED, CALLED_BITS } from '../../../harness/nodes/go/races/signals.ts';
import { numberAt } from '../rewrite/wasm-instructions.ts';
import type { FunctionCode, HookPlan, Insertion } from './function-code.ts';
import { memoryUses } from './memory-uses.ts';
import type { Callee } from './module-functions.ts';

/** Files of which nothing counts, also where they are inlined into the student's functions. */
const HIDDEN = /(^|\/)(labs_\w+\.go$|(sync|runtime|internal|reflect)\/)/;
/** The atomic operations inside these order nothing: they tell the detector themselves what they order. */
const PRIMITIVES =
  /^(runtime|internal_runtime_\w+)\.|^sync_atomic\.[A-Z]|^(internal_)?sync\.__(Mutex|RWMutex|WaitGroup|[Pp]ool\w*)_/;
/** Their pools are in nearly every step, and hold nothing that is watched. They would order everything. */
const BUSY_POOLS = /^(reflect|fmt|log|encoding_gob)\./;

type Rule = readonly [callee: RegExp, called: number, counts: (caller: FunctionCode) => boolean];

const isWatched = (caller: FunctionCode) => caller.isWatched;
const isNoPrimitive = ({ name }: FunctionCode) => !PRIMITIVES.test(name);
const isNoBusyPool = ({ name }: FunctionCode) => !BUSY_POOLS.test(name);

const RULES: readonly Rule[] = [
  [/\.labsRace$/, CALLED.signal, () => true],
  [/^runtime\.memmove$/, CALLED.memmove, isWatched],
  [/^runtime\.memclr(NoHeap|Has)Pointers$/, CALLED.memclr, isWatched],
  [/^runtime\.typedmemmove$/, CALLED.typedMove, isWatched],
  [/^runtime\.typedmemclr$/, CALLED.typedClear, isWatched],
  [/^sync_atomic\.Load/, CALLED.atomicLoad, isNoPrimitive],
  [/^sync_atomic\.Store/, CALLED.atomicStore, isNoPrimitive],
  [/^sync_atomic\.(Add|And|Or|Swap|CompareAndSwap)/, CALLED.atomicChange, isNoPrimitive],
  [/^sync\.__Pool_\.Get$/, CALLED.poolGet, isNoBusyPool],
  [/^sync\.__Pool_\.Put$/, CALLED.poolPut, isNoBusyPool],
];

/** The loads and stores of the student's functions, and of those that the library runs for them. */
export const accessHooks: HookPlan = (code, addSite) => {
  if (!code.isWatched) return [];
  return memoryUses(code).flatMap(({ at, addressAt, offset, size, isWrite }): Insertion[] => {
    const site = code.siteAt(at);
    if (site.place === '' && !code.isCanary && HIDDEN.test(code.listed.get(at)?.file ?? '')) return [];
    // gob writes into buffers from a pool.
    if (isWrite && code.name.startsWith('encoding_gob')) return [];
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
  ['random', /^math_rand/],
  ['print', /^(fmt|log)\./],
];

/** The position in {@link WAYS} of the way in which a function uses memory for its caller. */
export function wayOf({ name }: FunctionCode): number {
  return WAYS.indexOf(WAY_PATTERNS.find(([, pattern]) => pattern.test(name))?.[0] ?? 'itself');
}

const rules = new WeakMap<Callee, Rule | null>();

/** Signals, atomic operations, pools, and copies that the runtime makes. */
export const callHooks: HookPlan = (code) => {
  const insertions: Insertion[] = [];
  for (const at of code.calls) {
    const callee = code.callees[numberAt(code.body, at + 1)]!;
    let rule = rules.get(callee);
    if (rule === undefined) {
      rule = RULES.find(([pattern]) => pattern.test(callee.name)) ?? null;
      rules.set(callee, rule);
    }
    if (rule === null || !rule[2](code)) continue;
    const bytes = /(64|Uintptr|Pointer)$/.test(callee.name) ? 8 : 4;
    insertions.push({ at, hook: 'call', operand: rule[1] | (bytes << CALLED_BITS), hasValue: false });
  }
  return insertions;
};
