import { CODE, type Site } from '../../../harness/nodes/go/hooks/code-map.ts';
import { CALL } from '../rewrite/go-function.ts';
import { has, numberAt, OP, skip } from '../rewrite/wasm-instructions.ts';
import type { FunctionCode, HookPlan, Insertion } from './function-code.ts';
import { memoryUses } from './memory-uses.ts';
import { partsOfLines } from './parts-of-lines.ts';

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
export const lineHooks: HookPlan = (code, addSite) => {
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
export const storeHooks: HookPlan = (code, addSite) => {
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
