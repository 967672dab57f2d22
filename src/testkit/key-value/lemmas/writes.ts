import { type KeyEvent, mistake, seen } from '../../../failures/obligations/key-event.ts';
import type { Obligation } from '../../../failures/obligations/obligation.ts';
import type { RuleName } from '../../../failures/obligations/rules.ts';
import { nameOf, showCommand, showOperation } from '../../../failures/record/describe-step.ts';
import { idsIn, showIdsIn } from '../../../failures/record/request-ids.ts';
import { keyChangesOf } from '../../../failures/store/key-changes.ts';
import type { Link } from '../../../failures/store/link.ts';
import { linkOf } from '../../../failures/store/link-of.ts';
import { rowsOfLink } from '../../../failures/store/link-rows.ts';
import { groupLabel } from '../../../failures/store/shard-groups.ts';
import type { Trail } from '../../../failures/trail/trail.ts';
import { type Action, recorded } from '../../lab-test/actions/action.ts';

/** A write is acknowledged only after its own entry has been executed, once, by the group that has the key. */
export const acknowledgesWhatItExecutes: Obligation<Trail> = (trail) => {
  const { run } = trail;
  const link = linkOf(trail);
  if (link === undefined) return undefined;
  const before = rowsOfLink(run, link).filter(({ event }) => event < link.event);
  return [
    ...before.map(({ event, text }) => seen(run, event, recorded(text))),
    { ...mistake(run, link.event, ...wrongStepOf(trail, link)), ...focusOf(trail, link) },
  ];
};

function focusOf({ run }: Trail, link: Link): Partial<KeyEvent> {
  if (link.kind !== 'same-ids')
    return 'answer' in link && link.answer.replied === link.event ? { effect: 'reply' } : {};
  // A clerk's id is longer than a request's number.
  const ids = idsIn(run.value(link.request.args)).sort((a, b) => a.value.length - b.value.length);
  return { field: ids.at(link.twin.node === link.write.node ? 0 : -1)?.name };
}

function wrongStepOf(trail: Trail, link: Link): [Action, RuleName] {
  const { run } = trail;
  const own = link.write ? showOperation(run, link.write) : `${run.method('submit')}()`;
  const call = link.write ? `${run.name(link.write.node)}’s ${own}` : `a call of ${own}`;
  switch (link.kind) {
    case 'unanswered':
      return [{ kind: 'returns-unanswered', call: own }, 'services.acknowledged-writes-last/keep-trying'];
    case 'other-entry': {
      const { index, command } = link.taken;
      const other = link.write && showCommand(run.spelled(command));
      return [{ kind: 'acknowledges-other-entry', call, index, other }, 'services.acknowledged-writes-last/own-entry'];
    }
    case 'too-early':
      return [
        { kind: 'acknowledges-early', call, index: link.started?.index },
        'services.acknowledged-writes-last/after-apply',
      ];
    case 'unlogged':
      return [
        { kind: 'acknowledges-unlogged', call, start: run.method('start') },
        'services.acknowledged-writes-last/only-duplicates',
      ];
    case 'no-effect':
      return [{ kind: 'skips-write', call, index: link.entry.index }, 'services.acknowledged-writes-last/execute'];
    case 'same-ids': {
      const { request, twin, write } = link;
      const earlier = `${twin.node === write.node ? 'its own' : `${run.name(twin.node)}’s`} ${showOperation(run, twin)}`;
      const ids = showIdsIn(run.spelled(request.args));
      return [{ kind: 'reuses-ids', call: own, ids, earlier }, 'services.exactly-once/own-number'];
    }
    case 'after-handover': {
      const { handover, arrival } = link;
      const rpc = 'request' in handover ? nameOf(handover.request) : undefined;
      const receiver = arrival && groupLabel(run, arrival.step.node);
      return [
        { kind: 'executes-after-handover', call, receiver, rpc },
        'services.acknowledged-writes-last/after-handover',
      ];
    }
    case 'before-arrival':
      return [{ kind: 'executes-before-arrival', call }, 'services.acknowledged-writes-last/before-arrival'];
    case 'twice': {
      const { write, first, again } = link;
      const [before, after] = [first, again].map(({ step }) => groupLabel(run, step.node));
      if (before !== after)
        return [{ kind: 'executes-after-move', call, group: before! }, 'services.exactly-once/move-table'];
      const stores = keyChangesOf(trail).ofKey.filter((each) => each.write === write);
      const [one, other] = keyChangesOf(trail).log.executedIn(write, stores);
      const indices = one && other ? [one.index, other.index] : undefined;
      return [{ kind: 'executes-again', call, indices }, 'services.exactly-once/at-apply'];
    }
  }
}
