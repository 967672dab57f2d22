import type { History, Operation } from '../../../../src/checker/history.ts';
import { someChoice } from './choices.ts';
import { afterWrites, byRealTime, bySession, hasReturned, readsFrom } from './executions.ts';
import { readsOf, type Step, writesOf } from './versions.ts';

/** GFS 2003, §2.7: a reader finds every record whose append has returned, and may find those of other attempts. */
export function keepsRecords(history: History): boolean {
  return readsOf(history).every((read) => {
    const records = read.value as unknown[];
    const appends = writesOf(history).filter(({ key }) => key === read.key);
    return (
      appends.every(({ by, value }) => !hasReturned(by) || !byRealTime(by, read.by) || records.includes(value)) &&
      records.every((record) => appends.some(({ by, value }) => value === record && !byRealTime(read.by, by)))
    );
  });
}

/**
 * ZooKeeper 2010, §2.3: between setting a watch and hearing of it, a client sees no other value of the key, and nothing
 * that was written after a change. Real time tells what came after what.
 */
export function keepsWatches(history: History): boolean {
  const writes = writesOf(history.filter(({ aborted }) => !aborted));
  const writersOf = ({ key, value }: Step) => writes.filter((write) => write.key === key && write.value === value);
  const reads = readsOf(history);
  const isTold = (watch: Step, until: Operation) =>
    history.some(
      (each) => each.notified?.includes(watch.key) && bySession(watch.by, each) && each.callAt <= until.callAt,
    );
  const asks = reads.filter(({ by, at }) => 'watch' in by.accesses[at]! && by.accesses[at].watch);
  const isBefore = (a: Step, b: Step) => (a.by === b.by ? a.at < b.at : bySession(a.by, b.by));
  // Asking again changes nothing while a watch is set.
  const watches = asks.filter(
    (ask) => !asks.some((old) => old.key === ask.key && isBefore(old, ask) && !isTold(old, ask.by)),
  );

  return watches.every((watch) => {
    const watched = writersOf(watch).filter(({ by }) => !byRealTime(watch.by, by));
    const changes = writes.filter(({ key, by }) => key === watch.key && watched.every((old) => byRealTime(old.by, by)));
    return reads.every((read) => {
      if (!bySession(watch.by, read.by) || isTold(watch, read.by) || writersOf(read).length === 0) return true;
      if (read.key === watch.key && read.value !== watch.value) return false;
      return (
        read.value === null || !changes.some((change) => writersOf(read).every(({ by }) => byRealTime(change.by, by)))
      );
    });
  });
}

/**
 * SUNDR 2004, §3: each operation has a line of operations before it, which holds the earlier ones of its client and
 * explains its reads. Two lines that hold one operation are the same up to it. A version vector counts its line.
 */
export function hasLines(history: History): boolean {
  const signed = history.filter(({ aborted, vector }) => !aborted && vector !== undefined);
  const lengthOf = ({ vector = {} }: Operation) => Object.values(vector).reduce((sum, count) => sum + count, 0);
  const lastOnes = signed.map((operation) => [
    undefined,
    ...signed.filter((last) => lengthOf(last) === lengthOf(operation) - 1),
  ]);
  return someChoice(lastOnes, (chosen) => {
    const lineTo = (last: Operation | undefined): Operation[] =>
      last === undefined ? [] : [...lineTo(chosen[signed.indexOf(last)]), last];
    return signed.every((operation) => {
      const line = lineTo(operation);
      const countOf = (client: string) => line.filter((each) => String(each.client) === client).length;
      const earlier = signed.filter((each) => hasReturned(operation) && bySession(each, operation));
      return (
        line.length === lengthOf(operation) &&
        Object.entries(operation.vector ?? {}).every(([client, count]) => count === countOf(client)) &&
        earlier.every((each) => line.includes(each)) &&
        readsFrom(line.slice(0, -1).reduce(afterWrites, {}), operation)
      );
    });
  });
}
