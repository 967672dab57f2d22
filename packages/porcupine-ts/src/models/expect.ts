import { shown } from '../history/read-times.ts';

/** Says what is wrong with an input's `op`; undefined when nothing. */
export function unknownOp(input: { readonly op: string } | undefined, known: readonly string[]): string | undefined {
  if (input !== undefined && input !== null && known.includes(input.op)) return undefined;
  return `input is ${shown(input)}; expected an op of ${known.join(', ')}`;
}

/** Names the first of these members that an input lacks; undefined when it has all. */
export function missingMember(input: object, ...names: readonly string[]): string | undefined {
  const missing = names.find((name) => !(name in input));
  return missing && `input is ${shown(input)}; expected a member "${missing}"`;
}

/** Refuses null and undefined, for a member that may have any other value. */
export function missingValue(name: string, value: unknown): string | undefined {
  if (value !== undefined && value !== null) return undefined;
  return `the ${name} is ${value}; expected a value, such as a string or a number`;
}

/** Refuses a known output of another type. */
export function wrongOutput(output: unknown, type: 'boolean' | 'number'): string | undefined {
  return output === undefined || typeof output === type
    ? undefined
    : `the output is ${shown(output)}; expected a ${type}`;
}
