import { groupBy } from '../../../base/group-by.ts';
import { field, shorten } from '../../record/describe-step.ts';
import { stateAt } from '../../record/saved-state.ts';
import { simultaneousCalls } from '../../record/simultaneous-calls.ts';
import type { Trail } from '../../trail/trail.ts';
import type { Obligation } from '../obligation.ts';
import { firstOf, mistake, seen, stepsOf } from '../obligation.ts';
import { wrongRestore } from './restored-state.ts';

/** At most this many of the last submissions with each outcome are compared with the log. */
const SUBMISSIONS_MAX = 40;

/** The answer of `submit` is the result of its own entry. */
export const submitReturnsOwnResult: Obligation<Trail> = ({ run, failure: { kind } }) => {
  const ends = run.record.steps.flatMap(({ node, event, returns = [] }) =>
    returns.filter(({ method }) => method === 'submit').map((end) => ({ ...end, node, event })),
  );
  // In a test of the handout, the results have no names, and a call's step may hold the entry of another call.
  const taken = run.record.original
    ? []
    : ends.filter(({ node, calledAt }) => run.statusAt(node, calledAt).role?.isLeader);
  const outcomes = [...groupBy(taken, ({ value }) => field(run.value(value), 'err')).values()];
  return firstOf(
    outcomes.flatMap((alike) => alike.slice(-SUBMISSIONS_MAX)),
    ({ node, event, calledAt, value }) => {
      const [err = null, result] = [field(run.value(value), 'err'), field(run.value(value), 'value')];
      // The counter of the tests says so when it gets something that is no request.
      const got = typeof result === 'string' ? /doOp got .*/i.exec(result)?.[0] : undefined;
      if (got !== undefined) return [mistake(run, event, `applies the entry, and ${got}`, 'do-op-request')];
      const called = run.step(calledAt);
      // Overlapping calls append in one step, so the last entry may be that of any.
      const isAlone = called !== undefined && simultaneousCalls(run, called).every(({ persists }) => persists);
      if (!isAlone) return undefined;
      const entry = called.persists && stateAt(run, node, calledAt).log.at(-1);
      if (!entry?.command) return undefined;
      const applied = stepsOf(run, node, calledAt - 1, event).flatMap(({ applies = [] }) => applies);
      const isApplied = applied.some(
        ({ command }) => JSON.stringify(run.value(command)) === JSON.stringify(entry.command),
      );
      const put = seen(run, calledAt, `appends a request to its log at index ${entry.index}, in term ${entry.term}`);
      const isSameTerm = run.statusAt(node, event).role?.term === entry.term;
      if (err !== 'OK') {
        if (!isApplied || !isSameTerm) return undefined;
        return [
          put,
          mistake(
            run,
            event,
            `returns ${shorten(err)} for a submitted request, although it is still leader and has applied the entry`,
            'own-entry',
          ),
        ];
      }
      const last = run.appliedAt(node, event);
      if (isApplied || kind !== 'safety' || (isSameTerm && last >= entry.index)) return undefined;
      const instead =
        last < entry.index ? `it has applied only up to index ${last}` : `another entry has taken index ${entry.index}`;
      return [
        put,
        {
          ...mistake(run, event, `returns OK for a submitted request, although ${instead}`, 'own-entry'),
          isUnchecked: true,
        },
      ];
    },
  );
};

/** The counter of a replica is the number of increments in its log. */
export const executesEveryEntry: Obligation<Trail> = ({ run }) => {
  const applied = run.record.steps.flatMap(({ applies = [] }) => applies);
  const increments = [
    ...new Set(
      applied.filter(({ command }) => /"inc"|labsInc/.test(run.record.texts[command] ?? '')).map(({ index }) => index),
    ),
  ];
  return firstOf(run.record.nodes.keys(), (node) => {
    const steps = stepsOf(run, node);
    const asked = steps.findLast(({ call }) => call?.method === 'count');
    const count = run.value(asked?.returns?.[0]?.value);
    const last = run.appliedAt(node, asked?.event ?? 0);
    const due = increments.filter((index) => index <= last).length;
    if (typeof count !== 'number' || due === 0 || count === due) return undefined;
    const life = steps.slice(steps.findLastIndex(({ told }) => told === 'boot'));
    const own = life.flatMap(({ applies = [] }) => applies).filter(({ index }) => increments.includes(index)).length;
    const restored = life.findLast(({ isRestart, installs }) => isRestart || installs !== undefined);
    if (restored !== undefined && own < due)
      return count < own
        ? undefined
        : wrongRestore(run, restored, `its replicated counter ends at ${count} instead of ${due}`);
    const event = life.findLast(({ applies }) => applies !== undefined)?.event;
    const what = `has applied up to index ${last}, and its replicated counter is ${count} instead of ${due}`;
    return event === undefined ? undefined : [mistake(run, event, what, 'do-every-op')];
  });
};
