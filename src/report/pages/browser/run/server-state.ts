import { stateAt } from '../../../../failures/record/saved-state.ts';
import type { Json, RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';

/** A field whose value differs after a step. */
export interface FieldChange {
  name: string;
  before: string;
  after: string;
}

/** All fields of a server before and after a step, those that can be seen from outside first. */
export function fieldsAround(run: RecordedRun, { node, event }: RecordedStep): FieldChange[] {
  const [before, after] = [stateAt(run, node, event - 1), stateAt(run, node, event)];
  const was = run.statusAt(node, event - 0.01).role;
  const is = run.statusAt(node, event).role;
  const role = ({ isLeader }: { isLeader: boolean }) => (isLeader ? 'leader' : 'not leader');
  const names = new Set([...before.fields.keys(), ...after.fields.keys()]);
  const saved = [...names].map((name) => ({
    name,
    before: showField(before.fields.get(name)),
    after: showField(after.fields.get(name)),
  }));
  // A record without roles may also lack applies that could not be read.
  if (was === undefined || is === undefined) return saved;
  if (is.term === 0 && saved.length === 0) return [];
  return [
    { name: 'role', before: role(was), after: role(is) },
    // What getState says is worth a line only where the saved state cannot be read.
    ...(saved.length === 0 ? [{ name: 'term', before: String(was.term), after: String(is.term) }] : []),
    ...saved,
    {
      name: 'applied up to',
      before: String(run.appliedAt(node, event - 1)),
      after: String(run.appliedAt(node, event)),
    },
  ];
}

function showField(value: Json | undefined): string {
  if (value === undefined || value === null) return 'none';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
