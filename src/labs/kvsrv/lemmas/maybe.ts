import { mistake, seen } from '../../../failures/obligations/key-event.ts';
import type { Obligation } from '../../../failures/obligations/obligation.ts';
import { shorten } from '../../../failures/record/describe-step.ts';
import { attemptsOf } from '../../../failures/record/requests.ts';
import type { Trail } from '../../../failures/trail/trail.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';

/** A clerk returns no ErrVersion if an earlier request of the same put may have been executed. */
export const admitsMaybe: Obligation<Trail> = ({ run, key, question }) => {
  const denied = attemptsOf(run).flatMap(({ end = 0, requests, value }) => {
    const puts = run.value(value) === 'ErrVersion' ? requests.filter((each) => each.key === key && !each.isCopy) : [];
    const earlier = puts.slice(0, -1);
    const isNamed = question.evidence.some(({ event }) => event === end || event === puts.at(-1)?.replied);
    const taken =
      earlier.find(({ err }) => err === 'OK') ?? earlier.find(({ arrived, replied }) => isNamed && arrived !== replied);
    return taken === undefined ? [] : { end, taken, isNamed };
  });
  const found = denied.find(({ isNamed }) => isNamed) ?? denied.at(-1);
  if (found === undefined) return undefined;
  const { arrived = 0, written = null } = found.taken;
  const what: Action = { kind: 'denies-retried-put' };
  return [
    seen(run, arrived, { kind: 'gets-put', value: shorten(written) }),
    { ...mistake(run, found.end, what, 'kvsrv.maybe-after-retry'), effect: 'return' },
  ];
};
