import { showPath } from '../../../harness/nodes/variables/value.ts';
import { asValue, variableAt } from '../../own-code/variable.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { mistake } from '../obligation.ts';
import { type Damage, damageBy } from './damage.ts';
import { hasSnapshots, numberAt, raftVariables, snapshotTakenIn, withVariables } from './raft-variables.ts';

/** The steps that take the last entry out of a server's log, although no leader has asked for it and no snapshot covers it. */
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
    const end = entry && JSON.stringify(asValue(entry));
    ends.set(step.node, { last, end });
    // An RPC may have truncated the log in the same step.
    if (step.told === 'rpc' || step.told === 'boot' || before === undefined) continue;
    if (!(last < before.last && end !== before.end)) continue;
    const index = snapshotTakenIn(run, step)?.index;
    const drops = `drops the entries up to index ${before.last} from ${showPath(log.slice(1))}`;
    const { site } = list.writer;
    if (index !== undefined && index < before.last)
      yield damageBy({
        ...mistake(run, step.event, `takes a snapshot up to index ${index}, and ${drops}`, 'trim-at-index'),
        site,
      });
    else if (run.statusAt(step.node, step.event).isLeader && !isTrimmed)
      yield damageBy({ ...mistake(run, step.event, `${drops} while it is the leader`, 'leader-append-only'), site });
  }
}
