import type { Finding, Label } from '../../verdict/finding.ts';
import type { Item, ItemTable } from './item.ts';
import type { Overtaking } from './order-items.ts';
import type { QueueHistory } from './queue-history.ts';

// The rules are those that the search gives to the same histories, so that they do not depend on whether items repeat.

export function notEnqueued(dequeue: number): Finding {
  const sentence = (label: Label): string => `${label(dequeue)} returned an item that nobody had enqueued`;
  return { rule: 'no-order', culprits: [dequeue], isWitness: true, sentence };
}

export function dequeuedTwice(enqueue: number, first: number, second: number): Finding {
  const sentence = (label: Label): string =>
    `${label(first)} and ${label(second)} both returned the item of ${label(enqueue)}`;
  return { rule: 'no-order', culprits: [enqueue, first, second], isWitness: true, sentence };
}

export function overtaken(history: QueueHistory, table: ItemTable, rows: Overtaking): Finding {
  const all = table.list();
  const older = all[rows.older]!;
  const newer = all[rows.newer]!;
  const items = enqueuedInOrder(all);
  const { culprits, isCertain } = evidenceOf(history, items, { blocking: [older], until: newer.leavesBy });
  return {
    rule: 'no-order',
    culprits: [...culprits, newer.enqueue!, newer.dequeue!],
    isWitness: true,
    sentence: (label) =>
      isCertain
        ? `${label(newer.dequeue!)} skipped an item that nobody had dequeued: ` +
          `${label(older.enqueue!)} had returned before ${label(newer.enqueue!)} was called`
        : `${label(newer.dequeue!)} skipped an item: the other dequeues cannot have taken all items ` +
          `that were acknowledged before ${label(newer.enqueue!)} was called`,
  };
}

export function notEmpty(history: QueueHistory, table: ItemTable, dequeue: number): Finding {
  const items = enqueuedInOrder(table.list());
  const until = history.returnAt[dequeue]!;
  // The fewest items that keep the queue filled: of those that have entered, always the one that stays longest.
  const blocking: Item[] = [];
  let longest = items[0]!;
  let next = 0;
  for (let at = history.callAt[dequeue]!; at <= until; at = longest.leavesFrom) {
    for (; next < items.length && items[next]!.entersBy < at; next++)
      if (items[next]!.leavesFrom > longest.leavesFrom) longest = items[next]!;
    blocking.push(longest);
  }
  const { culprits, isCertain } = evidenceOf(history, items, { blocking, until });
  const because = (label: Label): string =>
    isCertain && blocking.length === 1
      ? `${label(longest.enqueue!)} had returned before it was called, and nobody had dequeued that item`
      : 'at every moment of that call, some acknowledged item had not been dequeued';
  return {
    rule: 'stale-read',
    culprits: [...culprits, dequeue],
    isWitness: true,
    sentence: (label) => `${label(dequeue)} found the queue empty, but ${because(label)}`,
  };
}

/**
 * The operations of the items that are in the way. A dequeue with an unknown output may have taken any item that nobody
 * returned. Then the history proves only that there were too many such items, and not which of them stayed. All of them
 * and these dequeues are evidence: without the dequeues, a legal history would look illegal, too.
 */
function evidenceOf(
  { unknownDequeues, callAt }: QueueHistory,
  items: readonly Item[],
  { blocking, until }: { readonly blocking: readonly Item[]; readonly until: number },
): { culprits: number[]; isCertain: boolean } {
  const isUnreturned = (item: Item): boolean => item.leavesBy === Number.POSITIVE_INFINITY;
  const unknown = unknownDequeues.filter((dequeue) => callAt[dequeue]! <= until);
  const isCertain = unknown.length === 0 || !blocking.some(isUnreturned);
  const candidates = isCertain ? [] : items.filter(isUnreturned).slice(0, unknown.length + 1);
  const involved = [...new Set([...candidates, ...blocking])];
  const culprits = involved.flatMap((item) => (isUnreturned(item) ? [item.enqueue!] : [item.enqueue!, item.dequeue!]));
  return { culprits: isCertain ? culprits : [...culprits, ...unknown], isCertain };
}

function enqueuedInOrder(items: readonly Item[]): Item[] {
  return items.filter(({ enqueue }) => enqueue !== undefined).sort((a, b) => a.entersBy - b.entersBy);
}
