import { mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { variableAt } from '../../../../failures/own-code/variable.ts';
import { raftCalls } from '../../../../failures/record/raft-calls.ts';
import { isSameField } from '../../../../failures/slice/sources.ts';
import { numberAt, raftVariables, withVariables } from '../../../../failures/trail/raft-variables.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import { type Damage, damageBy } from './damage.ts';
import { modelOf } from './suspicions.ts';

/** The steps that keep another term for a snapshot than that of its last entry, if their server sends it or rejects the true one. */
export function* wrongSnapshotTerms(run: RecordedRun): Generator<Damage> {
  const { snapshotIndex, snapshotTerm, log = [] } = raftVariables(run);
  const { entryTerm } = raftCalls(run).findLast(({ entries }) => entries.length > 0)?.names ?? {};
  for (const [{ node, event, told }, variables] of snapshotIndex === undefined ? [] : withVariables(run)) {
    const written = variableAt(variables, snapshotIndex ?? [])?.writer;
    if (written?.event !== event || told === 'boot') continue;
    const head = [...(variableAt(variables, [...log, '[0]'])?.parts?.keys() ?? [])].find((name) =>
      isSameField(name, `.${entryTerm}`),
    );
    const path = [snapshotTerm, head && [...log, '[0]', head]].find((each) => each && variableAt(variables, each));
    const model = modelOf(run, node);
    if (!path || model === undefined) continue;
    const index = numberAt(variables, snapshotIndex);
    const kept = numberAt(variables, path);
    const term = model.termAt(model.committed.term, index);
    if (!(index > 0 && Math.abs(term - kept) > 0) || index > model.committed.index) continue;
    // If indices are reused, the last leader may have another entry there, which did not exist yet.
    if (term > run.knownRoleAt(node, event).term) continue;
    const call = raftCalls(run).find(
      ({ kind, from, to, sent, arrived = 0, isAccepted, replyTerm, ...call }) =>
        call.index === index &&
        (from === node
          ? sent >= event && call.logTerm === kept
          : to === node && arrived > event && kind === 'append' && isAccepted === false && replyTerm === call.term),
    );
    // A follower is right to believe an InstallSnapshot.
    const isTold = raftCalls(run).some(
      (each) => each.arrived === event && each.kind === 'snapshot' && each.logTerm === kept,
    );
    if (call === undefined || isTold) continue;
    const { writer = written } = variableAt(variables, path) ?? {};
    const what: Action = { kind: 'keeps-wrong-snapshot-term', index, variable: showPath(path.slice(1)), kept, term };
    const isSender = call.from === node;
    const at = isSender ? call.sent : (call.arrived ?? event);
    const use = seen(run, at, {
      kind: 'uses-snapshot-term',
      isSender,
      rpc: call.name,
      field: call.names.logTerm,
      term: call.logTerm,
      index,
    });
    const { site } = writer.event === event ? writer : written;
    yield damageBy({ ...mistake(run, event, what, 'raft.follows-paper/snapshot-term'), site }, [
      { ...use, role: 'consequence' },
    ]);
  }
}
