import type { PlayedRun } from '../../report/pages/lecture-data.ts';
import type { Request } from '../../sdk/baseline.ts';
import { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

/** A call of a script that has returned. */
interface Call {
  fromMs: number;
  toMs: number;
  /** The steps of a client's request: `read`, `write`. */
  ops: readonly string[];
}

/**
 * The figures of a run, the most telling first. Only calls that return in both runs count. A run without the rule often
 * ends at its first anomaly, and its one write from a near client must not be compared with twenty from everywhere.
 */
export function costsOf(record: RunRecord, other: RunRecord): PlayedRun['costs'] {
  const theirs = callsOf(other);
  const calls = [...callsOf(record)].flatMap(([name, own]) =>
    own.filter((call, place) => {
      const like = theirs.get(name)?.[place];
      // A script also looks into nodes with calls, which return at once.
      return like !== undefined && msOf(call) + msOf(like) > 0;
    }),
  );
  const mean = (name: string, some: readonly Call[]) =>
    some.length === 0 ? {} : { [name]: some.reduce((sum, call) => sum + msOf(call), 0) / some.length };
  const steps = record.steps.filter(
    ({ atMs }) => calls.length === 0 || calls.some(({ fromMs, toMs }) => atMs >= fromMs && atMs < toMs),
  );
  return {
    ...mean(
      'A write takes, ms',
      calls.filter(({ ops }) => ops.includes('write')),
    ),
    ...mean(
      'A read takes, ms',
      calls.filter(({ ops }) => ops.length > 0 && ops.every((op) => op === 'read')),
    ),
    ...mean('A call takes, ms', calls),
    [calls.length === 0 ? 'RPCs in the run' : 'RPCs during calls']: steps.reduce(
      (sum, { sends = [] }) => sum + sends.length,
      0,
    ),
  };
}

function msOf({ fromMs, toMs }: Call): number {
  return toMs - fromMs;
}

/** The calls of a run, by their node and by what they ask for. */
function callsOf(record: RunRecord): Map<string, Call[]> {
  const run = new RecordedRun(record);
  const calls = new Map<string, Call[]>();
  for (const { node, atMs, returns = [] } of record.steps) {
    for (const { method, calledAt } of returns) {
      const made = run.step(calledAt);
      const args: unknown = run.value(made?.call?.args);
      const steps = method === 'request' ? (args as [Request?] | null)?.[0]?.steps : undefined;
      const name = JSON.stringify([run.name(node), method, steps ?? args]);
      const like = calls.get(name) ?? [];
      like.push({ fromMs: made?.atMs ?? atMs, toMs: atMs, ops: steps?.map(({ op }) => op) ?? [] });
      calls.set(name, like);
    }
  }
  return calls;
}
