import { ParseError } from 'porcupine-ts';
import type { Value } from '../../history.ts';
import type { JepsenOperation } from '../jepsen.ts';
import { asValue } from '../jepsen-values.ts';
import { finalReads, isBefore, isRead, type JepsenWorkload } from './workload.ts';

export const eventualSet: JepsenWorkload = {
  id: 'eventual-set',
  title: 'a grow-only set: every acknowledged element is eventually present',
  names: ['add', 'broadcast', 'read'],
  recognizes: (history) =>
    history.some(({ f }) => f === 'add' || f === 'broadcast') ||
    (history.every(({ f }) => f === 'read') && history.some(({ value }) => Array.isArray(value))),
  judge(history) {
    const adds = history.filter(({ f, aborted }) => f !== 'read' && !aborted);
    const added = new Set(adds.map(({ value }) => asValue(value)));
    const acknowledged = new Map(
      adds.filter(({ returnAt }) => returnAt !== undefined).map((add) => [asValue(add.value), add]),
    );
    /** Element → the first operation to return of those that show it to be in the set. */
    const known = new Map(acknowledged);
    for (const read of history.filter(isRead)) {
      for (const element of elementsOf(read)) {
        if (!added.has(element))
          return { anomaly: 'phantom', reason: `nobody added ${element}`, witness: [read], element };
        if (read.returnAt! < (known.get(element)?.returnAt ?? Infinity)) known.set(element, read);
      }
    }
    const finals = finalReads(history);
    for (const read of finals) {
      const found = new Set(elementsOf(read));
      for (const [element, first] of known) {
        if (found.has(element) || !isBefore(first, read)) continue;
        const add = acknowledged.get(element);
        const proof = add !== undefined && isBefore(add, read) ? add : first;
        return {
          anomaly: 'lost',
          reason: `${element} was in the set, but a final read lacks it`,
          witness: [proof, read],
          element,
        };
      }
    }
    return finals.length > 0 ? 'ok' : 'unread';
  },
};

function elementsOf({ value, line }: JepsenOperation): Value[] {
  if (value === null || Array.isArray(value)) return (value ?? []).map(asValue);
  throw new ParseError(line, 'a collection as the value of a :read', JSON.stringify(value));
}
