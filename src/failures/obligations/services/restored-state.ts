import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { hasDisks } from '../../record/completeness.ts';
import { cause, consequence, type KeyEvent, mistake, stepsOf } from '../obligation.ts';

/** The run does not show whether the saving or the restoring has lost something, so both are told. */
export function wrongRestore(run: RecordedRun, restore: RecordedStep, result: string): KeyEvent[] {
  const saved = savingOf(run, restore);
  const what = `${restoring(restore)} a snapshot; ${result}`;
  const [index, applied] = [restore.installs?.at(-1)?.index, run.appliedAt(restore.node, restore.event - 1)];
  if (index !== undefined && index < applied && !restore.isRestart) {
    const goesBack = `installs a snapshot up to index ${index}, although it has applied index ${applied}; ${result}`;
    return [mistake(run, restore.event, goesBack, 'skip-old-snapshot')];
  }
  if (saved === undefined) return [mistake(run, restore.event, `restarts; ${result}`)];
  if (
    hasDisks(run) &&
    saved.persists?.findLast(({ snapshot }) => snapshot !== undefined && run.record.texts[snapshot] === '')
  )
    return [
      mistake(run, saved.event, 'saves its state without its snapshot', 'snapshot-at-start'),
      consequence(run, restore.event, `restarts; ${result}`),
    ];
  return [
    { ...cause(run, saved.event, 'saves a snapshot'), effect: 'encode' },
    { ...mistake(run, restore.event, what, 'restore-snapshot'), effect: 'decode' },
  ];
}

function restoring({ isRestart }: RecordedStep): string {
  return isRestart ? 'restarts from' : 'installs';
}

/** The step in which the snapshot was made that a server restarts from, or gets from another server. */
export function savingOf(run: RecordedRun, { event, node, installs }: RecordedStep): RecordedStep | undefined {
  const installed = installs?.at(-1)?.snapshot;
  if (installed !== undefined)
    return run.record.steps.find(({ persists }) => persists?.some(({ snapshot }) => snapshot === installed));
  return stepsOf(run, node, 0, event - 1).findLast(({ persists }) =>
    persists?.some(({ snapshot }) => snapshot !== undefined),
  );
}
