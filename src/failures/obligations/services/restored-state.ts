import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { Counter } from '../../../testkit/lab-test/actions/services.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { hasDisks } from '../../record/completeness.ts';
import { cause, consequence, type KeyEvent, mistake, stepsOf } from '../obligation.ts';

/** The run does not show whether the saving or the restoring has lost something, so both are told. */
export function wrongRestore(run: RecordedRun, restore: RecordedStep, counter: Counter): KeyEvent[] {
  const saved = savingOf(run, restore);
  const what: Action = { kind: 'restores-wrong-counter', isRestart: restore.isRestart === true, counter };
  const index = restore.installs?.at(-1)?.index;
  const applied = run.appliedAt(restore.node, restore.event - 1);
  if (index !== undefined && index < applied && !restore.isRestart) {
    const goesBack: Action = { kind: 'sets-counter-back', index, applied, counter };
    return [mistake(run, restore.event, goesBack, 'raft.apply-order/skip-old-snapshot')];
  }
  if (saved === undefined) return [mistake(run, restore.event, { kind: 'restarts-with-wrong-counter', counter })];
  if (
    hasDisks(run) &&
    saved.persists?.findLast(({ snapshot }) => snapshot !== undefined && run.record.texts[snapshot] === '')
  )
    return [
      mistake(run, saved.event, { kind: 'saves-without-snapshot' }, 'raft.apply-order/snapshot-at-start'),
      consequence(run, restore.event, { kind: 'restarts-with-wrong-counter', counter }),
    ];
  return [
    { ...cause(run, saved.event, { kind: 'saves-snapshot' }), effect: 'encode' },
    { ...mistake(run, restore.event, what, 'services.linearizability/restore-snapshot'), effect: 'decode' },
  ];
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
