import { showPath } from '../../../harness/nodes/variables/value.ts';
import { asValue, variableAt } from '../../own-code/variable.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { mistake } from '../mistakes/detector.ts';
import { type Damage, damageBy } from './damage.ts';
import { numberAt, raftVariables, snapshotTakenIn, withVariables } from './raft-variables.ts';

/** The steps in which a server's own snapshot takes the last entry out of its log, although the snapshot ends before it. */
export function* droppedEntries(run: RecordedRun): Generator<Damage> {
  const { log, snapshotIndex } = raftVariables(run);
  if (log === undefined || snapshotIndex === undefined) return;
  const ends = new Map<number, { last: number; end: string | undefined }>();
  let head: number | undefined;
  for (const [step, variables] of withVariables(run)) {
    const list = variableAt(variables, log);
    if (list?.parts === undefined || (list.writer.event !== step.event && step.told !== 'boot')) continue;
    head ??= list.parts.size;
    const before = ends.get(step.node);
    const last = Math.max(0, numberAt(variables, snapshotIndex)) + list.parts.size - head;
    const entry = list.parts.get(`[${list.parts.size - 1}]`);
    const end = entry && JSON.stringify(asValue(entry));
    ends.set(step.node, { last, end });
    // An RPC may have truncated the log in the same step.
    const index = step.told === 'rpc' ? undefined : snapshotTakenIn(run, step)?.index;
    if (index === undefined || before === undefined) continue;
    if (!(last < before.last && index < before.last && end !== before.end)) continue;
    const what = `takes a snapshot up to index ${index}, and drops the entries up to index ${before.last} from ${showPath(log.slice(1))}`;
    yield damageBy({ ...mistake(run, step.event, what, 'trim-at-index'), site: list.writer.site });
  }
}
