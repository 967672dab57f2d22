import { mistake } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import type { Trail } from '../../../failures/trail/trail.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import { wrongRestore } from './restored-state.ts';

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
      return count < own ? undefined : wrongRestore(run, restored, { count, due });
    const event = life.findLast(({ applies }) => applies !== undefined)?.event;
    const what: Action = { kind: 'miscounts', applied: last, count, due };
    return event === undefined ? undefined : [mistake(run, event, what, 'rsm.replicas-agree')];
  });
};
