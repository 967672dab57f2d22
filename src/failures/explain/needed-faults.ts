import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedFault } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';

/** So many rows of an explanation are kept for faults. */
const FAULTS_MAX = 3;

/**
 * The faults that the key events depend on most directly, the most telling first: for each key event, the last fault before it
 * that has hit its node or the other end of its message, and the next crash of its node. A fault that names no node hits all of them.
 */
export function neededFaults<Row extends { moment: number; faults: readonly RecordedFault[] }>(
  run: RecordedRun,
  keyEvents: readonly KeyEvent[],
  faults: readonly Row[],
): Row[] {
  const byRole = keyEvents.toReversed().sort((a, b) => Number(b.role === 'mistake') - Number(a.role === 'mistake'));
  const found = byRole.flatMap(({ event, node, client }) => {
    const step = run.step(event);
    const message = step && run.messageOf(step);
    const nodes = [node, client, message?.from, message?.to];
    const hits = ({ groups, isRepair }: RecordedFault) =>
      !isRepair && (groups.length === 0 || groups.flat().some((each) => nodes.includes(each)));
    const isStop = ({ kind, groups }: RecordedFault) => kind === 'crash' && groups.flat().includes(node ?? -1);
    const until = keyEvents.at(-1)?.role === 'consequence' ? (keyEvents.at(-1)?.event ?? 0) : Number.POSITIVE_INFINITY;
    const stop = faults.find((row) => row.moment > event && row.moment < until && row.faults.some(isStop));
    return [faults.findLast((row) => row.moment < event && row.faults.some(hits)), stop].filter(
      (row) => row !== undefined,
    );
  });
  const last = faults.findLast(
    (row) => row.moment < (byRole[0]?.event ?? 0) && row.faults.some(({ isRepair }) => !isRepair),
  );
  return [...new Set(found.length > 0 || last === undefined ? found : [last])].slice(0, FAULTS_MAX);
}
