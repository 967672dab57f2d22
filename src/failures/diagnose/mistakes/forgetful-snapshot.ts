import type { Evidence } from '../../../labs/lab-test/evidence.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';

/**
 * An operation was in the log twice, and took effect twice at a server that has the first time from a snapshot only. Then the
 * snapshot is what forgot the operation. This is a supposition: nobody can look into the snapshot.
 *
 * @param evidence the two entries, and perhaps a server's answer that shows both.
 */
export function findForgetfulSnapshot(run: RecordedRun, evidence: readonly Evidence[]): KeyEvent | undefined {
  const [first, second] = evidence.map(({ index }) => index);
  const answer = evidence.at(-1);
  if (!first || !second || answer === undefined || answer.node === null) return undefined;
  const own = run.record.steps.filter((step) => step.node === answer.node && step.event <= answer.event);
  const applied = (index: number) => own.findLast(({ applies }) => applies?.some((apply) => apply.index === index));
  const again = applied(second)?.event ?? 0;
  const restored = own.findLast(({ isRestart, installs, event }) => (isRestart || installs) && event < again);
  if (restored === undefined || (applied(first)?.event ?? 0) > restored.event) return undefined;
  const saved = snapshotBehind(run, restored);
  if (saved === undefined) return undefined;
  const text = `${run.name(saved.node)} saves a snapshot that forgets which request wrote index ${first}`;
  return { event: saved.event, node: saved.node, role: 'mistake', text, isSupposed: true, rule: 'restore-snapshot' };
}

/** The step in which the snapshot was made that a server starts again from, or gets from another server. */
function snapshotBehind({ record: { steps } }: RecordedRun, { event, node, installs }: RecordedStep) {
  const installed = installs?.at(-1)?.snapshot;
  if (installed !== undefined) {
    return steps.find(({ persists }) => persists?.some(({ snapshot }) => snapshot === installed));
  }
  return steps.findLast(
    (step) => step.node === node && step.event < event && step.persists?.some(({ snapshot }) => snapshot !== undefined),
  );
}
