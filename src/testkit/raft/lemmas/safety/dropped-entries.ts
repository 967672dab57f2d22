import { mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { asValue, variableAt } from '../../../../failures/own-code/variable.ts';
import { answeredCalls, type RaftCall, raftCalls } from '../../../../failures/record/raft-calls.ts';
import {
  hasSnapshots,
  numberAt,
  raftVariables,
  snapshotTakenIn,
  withVariables,
} from '../../../../failures/trail/raft-variables.ts';
import { contentOf, showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { isSeenLeader, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { mayBePartial } from '../../messages/call.ts';
import type { GroupModel } from '../../step-rules/group-model.ts';
import { type Damage, damageBy } from './damage.ts';
import { modelOf } from './suspicions.ts';

/** The steps that take the last entry out of a server's log, although no leader contradicts it and no snapshot covers it. */
export function* droppedEntries(run: RecordedRun): Generator<Damage> {
  const { log, snapshotIndex } = raftVariables(run);
  const isTrimmed = hasSnapshots(run);
  if (log === undefined || (snapshotIndex === undefined && isTrimmed)) return;
  const ends = new Map<number, { last: number; end: string | undefined }>();
  let head: number | undefined;
  for (const [step, variables] of withVariables(run)) {
    const list = variableAt(variables, log);
    if (list?.parts === undefined || (list.writer.event !== step.event && step.told !== 'boot')) continue;
    head ??= list.parts.size;
    const before = ends.get(step.node);
    const last = (numberAt(variables, snapshotIndex) || 0) + list.parts.size - head;
    const entry = list.parts.get(`[${list.parts.size - 1}]`);
    const end = entry && contentOf(asValue(entry));
    ends.set(step.node, { last, end });
    if (step.told === 'boot' || before === undefined || !(last < before.last && end !== before.end)) continue;
    const loss = lossToSnapshot(run, step, { from: before.last, to: last, site: list.writer.site });
    if (loss) yield loss;
    // An RPC may have truncated the log in the same step.
    if (loss || step.told === 'rpc') continue;
    const index = snapshotTakenIn(run, step)?.index;
    const dropped = { last: before.last, log: showPath(log.slice(1)) };
    const { site } = list.writer;
    if (index !== undefined && index < before.last)
      yield damageBy({
        ...mistake(
          run,
          step.event,
          { kind: 'drops-entries-for-snapshot', index, ...dropped },
          'raft.state-machine-safety/trim-at-index',
        ),
        site,
      });
    else if (!isTrimmed && surelyLeads(run, step))
      yield damageBy({
        ...mistake(
          run,
          step.event,
          { kind: 'drops-entries-as-leader', ...dropped },
          'raft.leader-completeness/leader-append-only',
        ),
        site,
      });
  }
}

/** The last index of a log before and after a step, and the site of the statement that has written the log last. */
interface Shortening {
  from: number;
  to: number;
  site: number;
}

/**
 * The step cuts the log back to a leader's snapshot, and so loses an entry that its server has acknowledged. The rules for single
 * steps may not see that in the saved state. They would then accuse the server's next vote, which is right for what is left.
 */
function lossToSnapshot(
  run: RecordedRun,
  { node, event }: RecordedStep,
  { from, to, site }: Shortening,
): Damage | undefined {
  // A service may install the snapshot in a later step.
  const call = raftCalls(run).findLast(
    (each) =>
      each.kind === 'snapshot' && each.to === node && each.index === to && (each.arrived ?? Number.NaN) <= event,
  );
  const model = call && modelOf(run, node);
  if (call === undefined || model === undefined) return undefined;
  if (model.suspicions.some((each) => each.event === event && each.isSure)) return undefined;
  const accepted = answeredCalls(run).filter(
    (each) =>
      each.to === node && each.replied < event && each.isAccepted && each.entries.length > 0 && !mayBePartial(each),
  );
  const promise = brokenPromise(model, accepted, { term: call.term, from, to });
  if (promise === undefined) return undefined;
  const entry = model.entryAt(promise.term, promise.lastIndex);
  const what: Action = { kind: 'truncates-without-conflict', index: entry.index, rpc: call.name, last: to };
  const isOld = to < run.appliedAt(node, event - 1);
  const rule = isOld ? 'raft.apply-order/skip-old-snapshot' : 'raft.leader-completeness/keep-after-snapshot';
  return damageBy({ ...mistake(run, event, what, rule), site }, [
    seen(run, promise.replied, { kind: 'acknowledges', entry, leader: run.name(promise.from) }),
  ]);
}

/**
 * The accepted request whose last entry is among the lost ones, although the leader of `term` has that entry, too. Only those of
 * the latest leader count, because it may have replaced the others.
 */
export function brokenPromise<Accepted extends Pick<RaftCall, 'term' | 'lastIndex'>>(
  model: Pick<GroupModel, 'termAt'>,
  accepted: readonly Accepted[],
  { term, from, to }: { term: number; from: number; to: number },
): Accepted | undefined {
  const latest = accepted.filter((each) => each.term === accepted.at(-1)?.term);
  return latest
    .filter(({ lastIndex }) => to < lastIndex && lastIndex <= from)
    .sort((a, b) => b.lastIndex - a.lastIndex)
    .find(({ term: own, lastIndex }) => model.termAt(own, lastIndex) === model.termAt(term, lastIndex));
}

/** A server that is busy does not answer `GetState`, so its last answer may be from before an RPC that has deposed it. */
function surelyLeads(run: RecordedRun, { node, event }: RecordedStep): boolean {
  const { role } = run.statusAt(node, event);
  return (
    isSeenLeader(role) &&
    !raftCalls(run).some(
      (call) => call.to === node && call.term > role.term && call.arrived !== undefined && call.arrived <= event,
    )
  );
}
