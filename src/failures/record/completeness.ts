// What a record has seen whole. Ask here before you conclude anything from an absence.

import { MARK } from '../../harness/nodes/variables/line-log.ts';
import { UNREAD } from '../../harness/nodes/variables/value.ts';
import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';

/** The periods in which the trace has dropped one of a node's roots. Each lasts until the node's next start. */
const blindPeriodsOf = oncePerRun(({ record: { steps } }) =>
  steps
    .filter(({ changes }) => changes?.some(([path, value]) => path.length === 1 && value === UNREAD))
    .map(({ node, event }) => ({
      node,
      from: event,
      until: steps.find((step) => step.node === node && step.event > event && step.told === 'boot')?.event,
    })),
);

function isTraced({ record: { code } }: RecordedRun, event: number): boolean {
  return code !== undefined && (code.fullAt === undefined || event < code.fullAt);
}

/** Does the record know a node's variables after an event? */
export function hasVariables(run: RecordedRun, node: number, event: number): boolean {
  const isBlind = blindPeriodsOf(run).some(
    (each) => each.node === node && each.from <= event && (each.until === undefined || event < each.until),
  );
  return isTraced(run, event) && !isBlind;
}

/** Does the record have every change on every server, up to an event? */
export function hasAllChanges(run: RecordedRun, event: number): boolean {
  return isTraced(run, event) && blindPeriodsOf(run).every(({ node, from }) => from > event || run.isClient(node));
}

/** False for a long step, whose middle is left out. */
export function hasAllStatements(run: RecordedRun, { event, ran = -1 }: RecordedStep): boolean {
  return isTraced(run, event) && !` ${run.record.code?.paths[ran]} `.includes(` ${MARK.gap} `);
}

/** False if the record has only the arguments of each save, and the persister may have stored something else. */
export function hasDisks({ record }: RecordedRun): boolean {
  return !record.original?.hasOwnPersister;
}
