import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { savingOf } from '../obligations/services/restored-state.ts';
import { groupName } from '../record/requests.ts';
import { fieldsIn } from '../slice/state.ts';
import type { Trace } from '../slice/trace.ts';
import type { Effect } from '../source/effects.ts';
import { describeMismatch, mismatchOf } from '../trail/replicas.ts';
import type { Trail } from '../trail/trail.ts';
import { timeOf } from '../waits/wait.ts';
import { type Passage, subjectOf } from './passage.ts';
import { mentions, serviceLinesIn } from './service-lines.ts';

/** The first variable that differs after a restore, with the lines that have read and written the snapshot. */
export function ofRestore(trace: Trace, { divergences, marks, operation, key }: Trail): Passage[] {
  const { run, code, program } = trace;
  const end = operation?.end ?? Number.POSITIVE_INFINITY;
  // A key may have come from any group, but an admin's operation depends only on the group that it has called.
  const called = key === undefined ? operation?.requests.map(({ to }) => groupName(run, to)) : undefined;
  const matters = ({ event, node }: RecordedStep) => event < end && (called?.includes(groupName(run, node)) ?? true);
  const divergence = divergences.find(({ odd: { restore } }) => restore !== undefined && matters(restore));
  const restore = divergence?.odd.restore;
  if (divergence === undefined || restore === undefined) return [];
  const mismatch = mismatchOf(code, divergence, marks);
  const names = fieldsIn(divergence.variable.slice(divergence.variable.length > 1 ? 1 : 0)).map((each) =>
    each.slice(1),
  );
  const lineIn = (step: RecordedStep | undefined, effect: Effect) => {
    const all = serviceLinesIn(trace, step);
    const coder = all.findLast(({ stmt }) => program.does(stmt, effect));
    const own = all.filter(({ stmt }) => stmt.func === coder?.stmt.func);
    const naming = own.findLast(({ stmt }) => names.some((name) => mentions(stmt, name)));
    return { line: naming ?? coder, isNamed: naming !== undefined };
  };
  const [read, saved] = [lineIn(restore, 'decode'), lineIn(savingOf(run, restore), 'encode')];
  const what = `${run.name(restore.node)} ${restore.isRestart ? 'restarts' : 'gets a snapshot'} at ${timeOf(run, restore.event)}`;
  const sentence = `${what}; ${describeMismatch(divergence, mismatch)}`;
  // A service may ignore the snapshot, or have an encoding of its own. Without a decoder, the encoder is no suspect.
  const other = read.line ? undefined : serviceLinesIn(trace, restore).at(-1);
  if (other) return [{ lead: `${sentence}. That step runs this line`, subjects: [subjectOf(other)], isAside: true }];
  return (saved.isNamed ? [read, saved] : [saved, read])
    .flatMap(({ line }) => line ?? [])
    .map((line, at) => {
      const here = `The snapshot is ${line === read.line ? 'read' : 'written'} here`;
      return {
        lead: at === 0 ? `${sentence}. ${here}` : here,
        // The values of these lines are whole snapshots.
        subjects: [{ ...subjectOf(line), execution: undefined }],
      };
    });
}
