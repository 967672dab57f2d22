import { cause, consequence, mistake } from '../../../../failures/obligations/key-event.ts';
import { firstOf, stepsOf } from '../../../../failures/obligations/obligation.ts';
import { overlaps, type Path, type Variable } from '../../../../failures/own-code/variable.ts';
import { stateAt } from '../../../../failures/record/saved-state.ts';
import { raftVariables, valueAt } from '../../../../failures/trail/raft-variables.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { type Damage, damageBy } from './damage.ts';

/** A variable, or a number in it, in two states. */
interface Difference {
  name: string;
  was: string;
  is: string;
}

/** Compares the persistent variables after each restart with those of the last step that saved the state. */
export function* wrongRestores(run: RecordedRun): Generator<Damage> {
  const { currentTerm, votedFor, snapshotIndex, snapshotTerm, log } = raftVariables(run);
  for (const boot of run.record.steps.filter(({ isRestart, changes }) => isRestart && changes)) {
    // A server may start an election at once.
    const ofElection = boot.sends === undefined ? [currentTerm, votedFor] : [];
    for (const [of, paths] of [
      ['election', ofElection] as const,
      ['log', [snapshotIndex, snapshotTerm, log]] as const,
    ]) {
      const damage = firstOf(paths, (path) => path && wrongRestore(run, boot, path));
      if (damage !== undefined) yield { ...damage, of };
    }
  }
}

function wrongRestore(run: RecordedRun, boot: RecordedStep, path: Path): Damage | undefined {
  const { node } = boot;
  const saving = stepsOf(run, node, 0, boot.event - 1).findLast(({ persists }) => persists !== undefined);
  if (saving === undefined) return undefined;
  const restored = valueAt(run, node, boot.event, path);
  const differenceTo = (event: number) => differenceOf(valueAt(run, node, event, path), restored, path);
  const difference = differenceTo(saving.event);
  if (difference === undefined) return undefined;
  const change = saving.changes?.findLast(([changed]) => overlaps(changed, path));
  // A server that stops within a step may not have got to the save.
  const isCut = run.record.stops.some((stop) => stop.node === node && stop.event === saving.event);
  if (isCut) return undefined;
  const { name, was, is } = difference;
  const restarts: Action = { kind: 'restarts-with', variable: name, value: is };
  if (change !== undefined && differenceTo(saving.event - 1) === undefined && hasSaved(run, saving, path)) {
    const what: Action = { kind: 'changes-after-save', variable: name, from: is, to: was };
    const lost = consequence(run, boot.event, restarts);
    return damageBy({ ...mistake(run, saving.event, what, 'raft.persist-before-reply'), site: change[2] }, [lost]);
  }
  if (change !== undefined && mayBeUnsaved(run, saving, path, restored)) return undefined;
  const what: Action = { kind: 'restores-other-value', variable: name, value: is, saved: was };
  return damageBy({ ...mistake(run, boot.event, what, 'raft.durability'), variable: path, effect: 'decode' }, [
    // The run does not show whether the saving or the restoring has lost it.
    cause(run, saving.event, { kind: 'saves-state', variable: name, value: was }, { effect: 'save' }),
  ]);
}

/** A step may save its new term, and then change its vote or its log without another save. Only the disk tells. */
function mayBeUnsaved(run: RecordedRun, { node, event }: RecordedStep, path: Path, restored?: Variable): boolean {
  const { votedFor } = raftVariables(run);
  const variable = valueAt(run, node, event, path);
  const { fields, log } = stateAt(run, node, event);
  if (path === votedFor) return `${fields.get('votedFor')}` !== variable?.text;
  const length = restored?.parts?.size ?? 0;
  return length < (variable?.parts?.size ?? 0) && log.length <= length;
}

/** False if the variable had its initial value before a step. A restart with that value may as well have restored nothing. */
function hasSaved(run: RecordedRun, { node, event }: RecordedStep, path: Path): boolean {
  const [first] = stepsOf(run, node);
  return (
    differenceOf(valueAt(run, node, first?.event ?? 0, path), valueAt(run, node, event - 1, path), path) !== undefined
  );
}

/** Only lengths and numbers count: an encoding may turn an empty command into nil. */
function differenceOf(saved: Variable | undefined, restored: Variable | undefined, path: Path): Difference | undefined {
  if (saved === undefined || restored === undefined) return undefined;
  const name = showPath(path.slice(1));
  if (saved.parts === undefined)
    return saved.text === restored.text ? undefined : { name, was: saved.text, is: restored.text };
  const was = saved.parts.size;
  const is = restored.parts?.size ?? 0;
  if (was !== is) return { name, was: `of length ${was}`, is: `of length ${is}` };
  return firstOf(saved.parts, ([place, entry]) =>
    firstOf(entry.parts ?? [], ([field, part]) => {
      const other = restored.parts?.get(place)?.parts?.get(field);
      return /^-?\d+$/.test(part.text) ? differenceOf(part, other, [...path, place, field]) : undefined;
    }),
  );
}
