import { canonicalText } from '../edn.ts';
import type { JepsenOperation } from '../jepsen.ts';
import type { JepsenWorkload } from './workload.ts';

export const idGenerator: JepsenWorkload = {
  id: 'unique-ids',
  title: 'a generator that never returns an id twice',
  names: ['generate'],
  recognizes: (history) => history.some(({ f }) => f === 'generate'),
  judge(history) {
    const given = new Map<string, JepsenOperation>();
    for (const operation of history.filter(({ returnAt }) => returnAt !== undefined)) {
      const id = canonicalText(operation.value);
      const first = given.get(id);
      if (first !== undefined)
        return { anomaly: 'dup', reason: `${id} was generated twice`, witness: [first, operation] };
      given.set(id, operation);
    }
    return 'ok';
  },
};
