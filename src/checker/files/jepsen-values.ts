import type { Value } from '../history.ts';
import { canonicalText, EdnSet } from './edn.ts';

/** `[:append 9 1]`, `[:r 8 [1 2]]`, `[:w 8 3]`. */
export type Step = readonly [op: string, key: unknown, value?: unknown];

/** True for a vector or a list. A set is none, because it has no order. */
export function isSequence(value: unknown): value is unknown[] {
  return Array.isArray(value) && !(value instanceof EdnSet);
}

export function isPair(value: unknown): value is [unknown, unknown] {
  return isSequence(value) && value.length === 2;
}

export function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isTransaction(value: unknown): value is Step[] {
  return isSequence(value) && value.every((step) => isSequence(step) && typeof step[0] === 'string');
}

export function isReadStep([op]: Step): boolean {
  return op === ':r' || op === 'r' || op === ':read' || op === 'read';
}

/** A value that `===` can compare: collections become their text. */
export function asValue(value: unknown): Value {
  return typeof value === 'object' && value !== null ? canonicalText(value) : ((value ?? null) as Value);
}
