/** Picks one file's share of a table. */
export type Shard = <Row>(rows: readonly Row[]) => Row[];

export const SHARD_NAME = /(\d+)-of-(\d+)\.test\.ts$/;

/**
 * A suite that takes too long for one file is a folder, with the tests in `suite.ts` and files such as `2-of-8.test.ts`.
 * The rows of all its tables are dealt to these files in turn.
 */
export function shardOf(path: string): Shard {
  const [, number, count] = SHARD_NAME.exec(path).map(Number);
  let dealt = 0;
  return (rows) => rows.filter(() => dealt++ % count === number - 1);
}
