import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { cause, consequence, mistake } from '../../../failures/obligations/key-event.ts';
import { hasDisks } from '../../../failures/record/completeness.ts';
import { savingOf } from '../../../failures/trail/saving-of.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { Counter } from '../../../testkit/lab-test/actions/services.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';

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
