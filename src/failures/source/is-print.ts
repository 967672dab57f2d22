import { lastName, type Stmt } from './syntax.ts';

/** `fmt.Println`, `console.log`, the handout's `DPrintf`, and functions that are named like them. */
const PRINTING = /print|log|debug|info|trace|warn/i;

/** Tells whether a statement only prints. Its text tells it from a call such as `appendLog(entry)`. */
export function isPrint({ kind, assignments, values: [call] }: Stmt): boolean {
  if (kind !== 'plain' || assignments.length > 0 || call?.kind !== 'call') return false;
  return PRINTING.test(lastName(call.callee)) && call.args.some(({ text }) => /^["'`].*[ %]/.test(text));
}
