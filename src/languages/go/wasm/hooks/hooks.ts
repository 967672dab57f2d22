/**
 * The hooks of an instrumented module (`src/languages/go/release/instrument`): places in its code that can call the host. A
 * hook is silent until somebody listens to it, and changes nothing in the program either way.
 *
 * - `call`: a call that matters to the race detector. The value is unused, and the operand is a `CALLED`.
 * - `access`: a load or a store is next. The value is its base address, and the operand its site.
 * - `line`: a line of the student begins or goes on. The operand is its site.
 * - `store`: as `access`, for the student's own stores. At a site without an access, a call writes through its arguments.
 */
export const HOOKS = ['call', 'access', 'line', 'store'] as const;
export type Hook = (typeof HOOKS)[number];

/**
 * @param g the address at which Go's runtime keeps the running goroutine.
 * @param sp the stack pointer. All three addresses arrive with a sign.
 */
export type HookListener = (value: number, g: number, sp: number, operand: number) => void;

/** The global variable of the module in which Go keeps the running goroutine. */
export const GOROUTINE_GLOBAL = 2;

/** The type of a {@link HookListener} in a module: four numbers of 32 bits, and no result. */
export const LISTENER_TYPE = [0x60, 4, 0x7f, 0x7f, 0x7f, 0x7f, 0];

/** The name under which an instrumented module exports its table of functions. */
export const TABLE_EXPORT = 'table';

/** The place of a hook's listener in that table, whose first 4,096 places Go leaves empty. An import would renumber every call. */
export function slotOf(hook: Hook): number {
  return 1 + HOOKS.indexOf(hook);
}

/**
 * Address of the byte that says whether somebody listens to a hook. Go leaves the first 4 KiB of the memory unused. The
 * patch `races` of its library reads the switch of `call`.
 */
export function switchOf(hook: Hook): number {
  return 64 + HOOKS.indexOf(hook);
}
