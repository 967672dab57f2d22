import { kvModel } from 'porcupine-ts';
import { known } from '../../../base/assert.ts';

/**
 * A key for states, under which all strings and arrays with which nothing in these results begins are the same. Five clerks
 * can append in 120 orders, and a later read leaves only two states of them: the one that it shows, and any other.
 *
 * States with the same key behave alike only if the model only appends. States and results are JSON.
 */
export function keyAmong(results: readonly (string | undefined)[]): (state: string) => string {
  const pieces = [...new Set(results)].flatMap((result) => (result === undefined ? [] : piecesOf(JSON.parse(result))));
  const keyOfText = known(kvModel.stateKeyAmong, 'key of a text')(pieces.map(canonicalJson));
  const keyOf = (value: unknown): unknown => {
    // Without its closing quote or bracket, the JSON of a value is a prefix of the JSON of any longer one.
    if (isSequence(value)) return [keyOfText(canonicalJson(value).slice(0, -1))];
    return isRecord(value) ? Object.entries(value).map(([name, field]) => [name, keyOf(field)]) : value;
  };
  return (state) => JSON.stringify(keyOf(JSON.parse(state)));
}

export function isSequence(value: unknown): value is string | unknown[] {
  return typeof value === 'string' || Array.isArray(value);
}

/** JSON with the keys of its objects in one order, so that equal values have equal texts. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_, each) =>
    isRecord(each) ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1))) : each,
  );
}

/** A value, and everything inside it. */
export function piecesOf(value: unknown): unknown[] {
  return typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(piecesOf)] : [value];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
