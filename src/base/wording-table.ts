import { known } from './assert.ts';

/** Kind → the function that words the values of that kind. */
type WordingTable<Result> = Record<string, (values: never) => Result>;

/** One of the kinds of a table, with the values that its function takes. */
export type Valued<Table extends WordingTable<unknown>> = {
  [Name in keyof Table]: { kind: Name } & (Parameters<Table[Name]> extends [infer Values] ? Values : unknown);
}[keyof Table];

export function wordsIn<Table extends WordingTable<unknown>>(
  table: Table,
  value: Valued<Table>,
): ReturnType<Table[keyof Table]> {
  // The compiler cannot see that the kind picks the function which takes these very values.
  const word: (values: never) => unknown = known(table[value.kind], 'wording of a kind');
  return word(value as never) as ReturnType<Table[keyof Table]>;
}
