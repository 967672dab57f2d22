import { ParseError } from 'porcupine-ts';
import type { Value } from '../../history.ts';
import type { JepsenOperation } from '../jepsen.ts';
import { asValue } from '../jepsen-values.ts';
import type { JepsenWorkload } from './workload.ts';

/** @see jepsen.checker/total-queue */
export const totalQueue: JepsenWorkload = {
  id: 'total-queue',
  title: 'a queue that is finally drained: every acknowledged item is dequeued at least once, in any order',
  names: ['enqueue', 'dequeue', 'drain'],
  recognizes: (history) => history.some(({ f }) => f === 'drain'),
  judge(history) {
    const enqueues = history.filter(({ f, aborted }) => f === 'enqueue' && !aborted);
    /** Item → the number of times that it came out. */
    const taken = new Map(enqueues.map(({ value }) => [asValue(value), 0]));
    for (const operation of history) {
      for (const item of itemsOf(operation)) {
        const count = taken.get(item);
        if (count === undefined) return { anomaly: 'phantom', reason: `nobody enqueued ${item}`, witness: [operation] };
        taken.set(item, count + 1);
      }
    }
    for (const enqueue of enqueues.filter(({ returnAt }) => returnAt !== undefined)) {
      const item = asValue(enqueue.value);
      const count = taken.get(item) ?? 0;
      taken.set(item, count - 1);
      if (count > 0) continue;
      const drains = history.filter(({ f, aborted }) => f === 'drain' && !aborted);
      if (drains.some(({ returnAt }) => returnAt === undefined)) return 'unread';
      return {
        anomaly: 'lost',
        reason: `${item} was enqueued, but never dequeued`,
        witness: [enqueue, ...drains.slice(-1)],
      };
    }
    return 'ok';
  },
};

function itemsOf({ f, value, line, returnAt }: JepsenOperation): Value[] {
  if (f === 'enqueue' || returnAt === undefined || value === null) return [];
  if (f === 'dequeue') return [asValue(value)];
  if (Array.isArray(value)) return value.map(asValue);
  throw new ParseError(line, 'a collection as the value of a :drain', JSON.stringify(value));
}
