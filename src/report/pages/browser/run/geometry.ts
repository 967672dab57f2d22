import { known } from '../../../../base/assert.ts';
import type { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';

/** The places of the lanes. A folded lane is a thread without a name, which neighbours share. */
export interface Geometry {
  x(node: number): number;
  /** Of all lanes together. */
  width: number;
  /** Of one open lane. */
  lane: number;
  /** Of the column with the times. */
  timeWidth: number;
  /** Of the words of a row, with their margins. */
  textWidth: number;
  /** Do words stand below the lanes, and not beside them? */
  isNarrow: boolean;
}

export const THREAD_PX = 30;
const NARROW_PX = 620;
const LANE_MIN_PX = 20;
const LANE_MAX_PX = 112;
const LANES_MAX_PX = 760;

export function geometryFor(run: RecordedRun, folded: ReadonlySet<number>, available: number): Geometry {
  const nodes = [...run.record.nodes.keys()];
  const isNarrow = available < NARROW_PX;
  const timeWidth = isNarrow ? 50 : 104;
  const isShared = (node: number) => folded.has(node) && folded.has(node - 1);
  const threads = nodes.filter((node) => folded.has(node) && !isShared(node)).length;
  const share = isNarrow ? available - timeWidth - 8 : Math.min(available * 0.56, LANES_MAX_PX);
  const fitting = (share - threads * THREAD_PX) / Math.max(1, nodes.length - folded.size);
  const lane = Math.max(LANE_MIN_PX, Math.min(LANE_MAX_PX, fitting));
  const positions: number[] = [];
  let width = 0;
  for (const node of nodes) {
    const size = isShared(node) ? 0 : folded.has(node) ? THREAD_PX : lane;
    positions.push(isShared(node) ? known(positions.at(-1), 'lane to share') : width + size / 2);
    width += size;
  }
  const textWidth = available - timeWidth - (isNarrow ? 0 : width);
  return { textWidth, x: (node) => positions[node] ?? 0, width, lane, timeWidth, isNarrow };
}
