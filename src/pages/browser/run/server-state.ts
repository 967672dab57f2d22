import { field } from '../../../failures/record/describe-step.ts';
import { stateAt } from '../../../failures/record/saved-state.ts';
import { CONFIGURATION } from '../../../failures/record/writes.ts';
import type { Json, RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';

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

/** The last configuration of shards that a server had applied; undefined: none, as in all labs but the last. */
export function configurationAt(run: RecordedRun, node: number, event: number): Json | undefined {
  const { steps, texts } = run.record;
  for (let place = run.positionAt(event); place >= 0; place--) {
    const step = steps[place]!;
    if (step.node !== node || step.applies === undefined) continue;
    for (const { command } of [...step.applies].reverse()) {
      const found = CONFIGURATION.test(texts[command] ?? '') ? findConfiguration(run.value(command)) : undefined;
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

function findConfiguration(value: Json): Json | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(field(value, 'shards'))) return value;
  for (const inner of Object.values(value)) {
    const found = findConfiguration(inner as Json);
    if (found !== undefined) return found;
  }
  return undefined;
}
