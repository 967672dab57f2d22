import { freshReads } from '../../../testkit/contract/services.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import { toldOf } from '../../../testkit/lab-test/actions/action.ts';
import { shorten } from '../../record/describe-step.ts';
import { groupOf } from '../../record/raft-calls.ts';
import { attemptsOf, showRequest } from '../../record/requests.ts';
import { READ, type Trail } from '../../trail/trail.ts';
import { mistake, namedIn, type Obligation, seen, stepsOf } from '../obligation.ts';

/** A server that is behind answers no read from its own state. */
export const readsThroughLog: Obligation<Trail> = ({ run, failure, answer, operation }) => {
  const { to = -1, arrived, replied = 0 } = answer ?? {};
  // A test that objects to any answer from a minority names no step.
  const isUnnamed = failure.property === freshReads.name && failure.evidence.length === 0;
  const wrong =
    isUnnamed && answer !== undefined
      ? mistake(run, replied, { kind: 'answers-request', request: showRequest(run, answer) })
      : namedIn(failure).find(({ event, role }) => event === replied && role === 'mistake');
  const isBehind = groupOf(run, to).some((node) =>
    stepsOf(run, node, 0, replied).some(({ applies }) => (applies?.at(-1)?.index ?? 0) > run.appliedAt(to, replied)),
  );
  if (wrong?.action === undefined || arrived !== replied || !isBehind || !READ.test(operation?.method ?? ''))
    return undefined;
  const words = toldOf(run.name(to), { kind: 'without-log', action: wrong.action });
  return [
    { ...wrong, ...words, rule: 'services.linearizability/read-through-log', method: answer?.name.toLowerCase() },
  ];
};

/** A clerk returns no ErrVersion if an earlier request of the same put may have been executed. */
export const admitsMaybe: Obligation<Trail> = ({ run, key, failure }) => {
  const denied = attemptsOf(run).flatMap(({ end = 0, requests, value }) => {
    const puts = run.value(value) === 'ErrVersion' ? requests.filter((each) => each.key === key && !each.isCopy) : [];
    const earlier = puts.slice(0, -1);
    const isNamed = failure.evidence.some(({ event }) => event === end || event === puts.at(-1)?.replied);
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
