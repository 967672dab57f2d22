import { showPath } from '../../../harness/nodes/variables/value.ts';
import { variableAt } from '../../own-code/variable.ts';
import { raftCalls } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { isSameField } from '../../slice/sources.ts';
import { mistake, seen } from '../obligation.ts';
import { type Damage, damageBy } from './damage.ts';
import { numberAt, raftVariables, withVariables } from './raft-variables.ts';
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
    const [index, kept] = [numberAt(variables, snapshotIndex), numberAt(variables, path)];
    const term = model.termAt(model.committed.term, index);
    if (!(index > 0 && Math.abs(term - kept) > 0) || index > model.committed.index) continue;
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
    const what = `trims its log up to index ${index} with ${showPath(path.slice(1))} ${kept}, although that entry has term ${term}`;
    const [at, does] = call.from === node ? [call.sent, 'sends'] : [call.arrived ?? event, 'rejects'];
    const use = seen(run, at, `${does} ${call.name} with ${call.names.logTerm} ${call.logTerm} for index ${index}`);
    const { site } = writer.event === event ? writer : written;
    yield damageBy({ ...mistake(run, event, what, 'snapshot-term'), site }, [{ ...use, role: 'consequence' }]);
  }
}
