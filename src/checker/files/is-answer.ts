import type { JepsenEvent } from './jepsen-events.ts';
import { asValue, isPair, isReadStep, isSequence, isTransaction, type Step } from './jepsen-values.ts';

/** Operations whose value is all input, so that the completion repeats it. */
const REPEATED = new Set(['write', 'cas', 'add', 'broadcast', 'enqueue', 'transfer']);

type Event = Pick<JepsenEvent, 'f' | 'value'>;

/** True if a completion may belong to an invocation: it has the same operation, keys and written values. */
export function isAnswer(invocation: Event, { type, f, value }: JepsenEvent): boolean {
  const asked = invocation.value;
  if (f !== invocation.f) return false;
  if (type !== 'ok' && isRemark(asked, value)) return true;
  const hasLostKey = f === 'read' && isPair(asked) && asked[1] === null && !Array.isArray(value);
  return !hasLostKey && fits(f, asked, value);
}

/** A failure may have a remark in place of its value, such as `:timed-out`. Its key may stand before that. */
function isRemark(asked: unknown, value: unknown): boolean {
  if (isPair(asked) && isPair(value) && asked[0] === value[0]) return isRemark(asked[1], value[1]);
  if (value === null || typeof value === 'string') return true;
  return typeof value !== typeof asked || Array.isArray(value) !== Array.isArray(asked);
}

function fits(f: string, asked: unknown, value: unknown): boolean {
  if (asked === null) return true;
  if (isTransaction(asked) && (f === 'txn' || asked.length > 0)) {
    return isTransaction(value) && value.length === asked.length && asked.every((step, at) => isSame(step, value[at]!));
  }
  if (REPEATED.has(f) && !(isPair(asked) && hasSteps(asked[1]))) {
    return value === null || asValue(value) === asValue(asked);
  }
  // The rest has a key in front, or nothing to compare.
  if (!isPair(asked) || !isPair(value) || (asked[1] !== null && !hasSteps(asked[1]))) return true;
  return asValue(value[0]) === asValue(asked[0]) && fits(f, asked[1], value[1]);
}

function hasSteps(value: unknown): boolean {
  return isSequence(value) && value.length > 0 && isTransaction(value);
}

function isSame(asked: Step, step: Step): boolean {
  if (step[0] !== asked[0] || asValue(step[1]) !== asValue(asked[1])) return false;
  return isReadStep(asked) || asValue(step[2]) === asValue(asked[2]);
}
