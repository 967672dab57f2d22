import type { PartitionHistory } from '../history/partition.ts';
import type { Model } from '../models/model.ts';
import type { Finding } from '../verdict/finding.ts';
import type { Decision } from './decision.ts';
import { insertFree } from './insert-free.ts';
import { observedBlocks } from './observed-blocks.ts';
import { orderBlocks } from './order-blocks.ts';
import { orderRegister } from './order-register.ts';
import { decideQueue } from './queue/decide-queue.ts';
import { type TextHistory, textHistoryOf } from './text-history.ts';
import { decideByVersions } from './versions/decide-by-versions.ts';

/**
 * Decides a history of one text, one value with versions or one queue without a search; undefined for other models.
 *
 * A text takes O(n log n) plus the size of the outputs.
 * The texts in a get's value say which writes it shows. Where a text was written several times, the likeliest write is
 * taken. If that gives a legal order, the history is legal. If not, the gets that show such a text are left out: a
 * history that is illegal with fewer gets is illegal. Otherwise the answer is undefined, as for a model without a text.
 */
export function decideDirectly<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
): Decision | undefined {
  const history = textHistoryOf(model, partition);
  if (history === undefined) return decideByVersions(model, partition) ?? decideQueue(model, partition);
  const ordered = orderRegister(history) ?? orderOf(history);
  if (!('rule' in ordered)) return { legal: true, order: insertFree(history, ordered) };
  if (!history.written.isAmbiguous) return { legal: false, finding: ordered };
  const certain = orderOf(withCertainGets(history));
  return 'rule' in certain ? { legal: false, finding: certain } : undefined;
}

function orderOf(history: TextHistory): number[] | Finding {
  const blocks = observedBlocks(history);
  if ('rule' in blocks) return blocks;
  const ordered = orderBlocks(history, blocks);
  if ('rule' in ordered) return ordered;
  const order: number[] = [];
  for (const { operations } of ordered)
    for (const operation of operations) if (operation !== history.count) order.push(operation);
  return order;
}

/** The history without the gets whose value does not say which writes it shows. */
function withCertainGets(history: TextHistory): TextHistory {
  const { kinds, texts, written } = history;
  const isCertain = (value: string): boolean => {
    // A value that begins with an append has the text of an empty put before it.
    if (written.appendsAt(value, 0).length > 0 && written.putsAt('', 0).length > 1) return false;
    let at = 0;
    do {
      const writes = written.writesAt(value, at);
      if (writes.length !== 1) return writes.length === 0;
      at += texts[writes[0]!]!.length;
    } while (at < value.length);
    return true;
  };
  return { ...history, kinds: kinds.map((kind, get) => (kind === 'get' && !isCertain(texts[get]!) ? 'free' : kind)) };
}
