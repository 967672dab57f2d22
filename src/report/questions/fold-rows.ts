import { remembered } from '../../base/remembered.ts';
import { groupName } from '../../failures/record/requests.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Row } from './row.ts';

/** A row with its repeats, and with the nodes that have the same rows. */
export interface Fold {
  first: Row;
  last: Row;
  times: number;
  nodes: number[];
}

/** Unless their entries tell, replicas count as doing the same only within this time. */
const LAG_MS_MAX = 200;
/** A replica that is further behind gets rows of its own. */
const EQUAL_ROWS_MAX = 20;

export function unfolded(row: Row): Fold {
  return { first: row, last: row, times: 1, nodes: [row.step.node] };
}

/** Folds consecutive repeats, and then equal replicas. A return to an earlier outcome is neither, and keeps its row. */
export function foldRows(rows: readonly Row[], run: RecordedRun): Fold[] {
  const equalTo = remembered((_key: string): Fold[] => []);
  return foldRepeats(rows).filter((fold) => {
    const { step, subject, outcome, isReplicated } = fold.first;
    if (!isReplicated) return true;
    const equal = equalTo(`${groupName(run, step.node)}\n${subject}\n${outcome}\n${fold.times}`);
    const twin = equal
      .slice(-EQUAL_ROWS_MAX)
      .find(({ nodes, first }) => !nodes.includes(step.node) && isSameOccasion(first.step, step));
    if (twin === undefined) equal.push(fold);
    else twin.nodes.push(step.node);
    return twin === undefined;
  });
}

function foldRepeats(rows: readonly Row[]): Fold[] {
  const latest = new Map<string, Fold>();
  return rows.flatMap((row) => {
    const key = `${row.step.node} ${row.subject}`;
    const before = latest.get(key);
    if (before?.last.outcome === row.outcome) {
      before.last = row;
      before.times++;
      return [];
    }
    const fold = unfolded(row);
    latest.set(key, fold);
    return fold;
  });
}

function isSameOccasion(earlier: RecordedStep, later: RecordedStep): boolean {
  const [from, to] = [earlier.applies?.[0], earlier.applies?.at(-1)];
  if (from && to && later.applies) return later.applies.some(({ index }) => from.index <= index && index <= to.index);
  return later.atMs - earlier.atMs <= LAG_MS_MAX;
}
