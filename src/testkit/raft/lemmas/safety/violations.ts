import type { Rule } from '../../../../base/contract.ts';
import type { Violation } from '../../../../failures/lemmas.ts';
import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { consequence, seen } from '../../../../failures/obligations/key-event.ts';
import { firstOf } from '../../../../failures/obligations/obligation.ts';
import type { RuleName } from '../../../../failures/obligations/rules.ts';
import { showCommand } from '../../../../failures/record/describe-step.ts';
import { groupOf, raftCalls } from '../../../../failures/record/raft-calls.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { isSeenLeader, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import {
  applyOrder,
  commitNeedsMajority,
  electionSafety,
  leaderCompleteness,
  leaderNeedsMajority,
  stateMachineSafety,
} from '../../contract.ts';
import { modelOf } from './suspicions.ts';

/** A tester that checks the order of applies fails within this time. */
const NOTICED_MS = 1_000;
/** The rules that a server breaks by leading without a majority of votes. */
const UNELECTED: readonly RuleName[] = [
  'raft.leader-needs-a-majority',
  'raft.follows-paper/late-reply',
  'raft.higher-term-wins',
];

/**
 * The first violation of each safety property, in the order of time. Our own tests have invariants for
 * these. A hand-out's test says only in words what has failed.
 */
export function violationsIn(run: RecordedRun): Violation[] {
  return [secondLeader, unelectedLeader, skippedIndex, secondCommand, commitOfMinority, incompleteLeader]
    .flatMap((find) => find(run) ?? [])
    .sort((a, b) => a.event - b.event);
}

function violation(property: Rule, last: KeyEvent, ...before: KeyEvent[]): Violation {
  return { property, event: last.event, evidence: [...before, last] };
}

function secondLeader(run: RecordedRun): Violation | undefined {
  const firsts = new Map<string, { node: number; event: number }>();
  return firstOf(run.record.steps, ({ node, event, role }) => {
    if (!isSeenLeader(role)) return undefined;
    const key = `${groupOf(run, node)} ${role.term}`;
    const first = firsts.get(key) ?? { node, event };
    firsts.set(key, first);
    if (first.node === node) return undefined;
    return violation(
      electionSafety,
      consequence(run, event, { kind: 'is-leader-too', term: role.term }),
      seen(run, first.event, { kind: 'is-leader', term: role.term }),
    );
  });
}

function unelectedLeader(run: RecordedRun): Violation | undefined {
  return firstOf(run.record.steps, ({ node, event, role }) => {
    if (!isSeenLeader(role)) return undefined;
    const isUnelected = modelOf(run, node)?.suspicions.some(
      (each) => each.node === node && each.term === role.term && each.isSure && UNELECTED.includes(each.rule),
    );
    const leads = consequence(run, event, { kind: 'is-leader', term: role.term });
    return isUnelected ? violation(leaderNeedsMajority, leads) : undefined;
  });
}

function secondCommand(run: RecordedRun): Violation | undefined {
  const firsts = new Map<string, { event: number; command: number }>();
  return firstOf(run.record.steps, ({ node, event, applies = [] }) =>
    firstOf(applies, ({ index, command }) => {
      const key = `${groupOf(run, node)} ${index}`;
      const first = firsts.get(key) ?? { event, command };
      firsts.set(key, first);
      // The record has only the beginning of a very long text.
      if (first.command === command || run.record.texts[command]?.endsWith('…')) return undefined;
      const applying = (text: number): Action => ({
        kind: 'applies-command',
        command: showCommand(run.value(text)),
        index,
      });
      const is = consequence(run, event, applying(command));
      const was = seen(run, first.event, applying(first.command));
      return violation(stateMachineSafety, { ...is, index }, { ...was, index });
    }),
  );
}

/** A server applies an index that most servers cannot have: no request with it has left them or reached them. */
function commitOfMinority(run: RecordedRun): Violation | undefined {
  const arrivals = new Map(raftCalls(run).flatMap((call) => (call.kind === 'vote' ? [] : [[call.arrived, call]])));
  const reached = new Map<number, number>();
  return firstOf(run.record.steps, ({ node, event, applies = [] }) => {
    const call = arrivals.get(event);
    for (const each of call ? [call.from, call.to] : [])
      reached.set(each, Math.max(reached.get(each) ?? 0, call?.lastIndex ?? 0));
    return firstOf(modelOf(run, node)?.isBlind === false ? applies : [], ({ index }) => {
      const group = groupOf(run, node);
      const lacking = group.filter((other) => other !== node && (reached.get(other) ?? 0) < index).length;
      if (lacking * 2 < group.length) return undefined;
      const what: Action = { kind: 'applies-on-minority', index, lacking, size: group.length };
      return violation(commitNeedsMajority, { ...consequence(run, event, what), index });
    });
  });
}

/** A server is elected without an entry that the leader of an earlier term has applied. */
function incompleteLeader(run: RecordedRun): Violation | undefined {
  const applied: { node: number; event: number; term: number; index: number }[] = [];
  return firstOf(run.record.steps, ({ node, event, role, applies = [] }) => {
    const model = modelOf(run, node);
    if (model?.isBlind !== false) return undefined;
    const { term, isLeader } = run.knownRoleAt(node, event);
    const { leader, base } = model.leaderships.get(term) ?? {};
    if (!isLeader || leader !== node || base === undefined) return undefined;
    for (const { index } of applies) applied.push({ node, event, term, index });
    const lost = (role ? applied : []).find((each) => {
      const difference = model.termAt(each.term, each.index) - model.termAt(term, each.index);
      return model.servers.has(each.node) && each.term < term && Math.abs(difference) > 0;
    });
    if (lost === undefined) return undefined;
    const entry = model.entryAt(lost.term, lost.index);
    const elected = consequence(run, event, { kind: 'leads-without-entry', term, entry });
    return violation(leaderCompleteness, elected, {
      ...seen(run, lost.event, { kind: 'applies-entry', entry }),
      index: lost.index,
    });
  });
}

/** Some testers accept an index that is applied again. */
function skippedIndex(run: RecordedRun): Violation | undefined {
  const lasts = new Map<number, { event: number; index: number }>();
  const hasSnapshots = run.record.steps.some(({ observes }) => observes !== undefined);
  return firstOf(run.record.steps, ({ node, event, told, isRestart, applies = [], installs }) => {
    // A step does not tell the order of its snapshots and entries, and a service may refuse a snapshot.
    if (told === 'boot' || installs) lasts.delete(node);
    if (told === 'boot' && !(isRestart && hasSnapshots)) lasts.set(node, { event, index: 0 });
    return firstOf(installs ? [] : applies, ({ index }) => {
      const last = lasts.get(node);
      lasts.set(node, { event, index });
      if (last === undefined || index === last.index + 1 || (index <= last.index && !hasSnapshots)) return undefined;
      // A service may do without the no-ops of its Raft.
      if (run.record.endMs - (run.step(event)?.atMs ?? 0) > NOTICED_MS) return undefined;
      const before =
        last.event === event || last.index === 0
          ? []
          : [seen(run, last.event, { kind: 'applies-index', index: last.index })];
      const wrong = consequence(run, event, { kind: 'applies-out-of-order', index, last: last.index });
      return violation(applyOrder, { ...wrong, role: 'mistake' }, ...before);
    });
  });
}
