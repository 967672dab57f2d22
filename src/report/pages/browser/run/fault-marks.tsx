import { faultLines } from '../../../../failures/record/fault-lines.ts';
import type { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedFault } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import type { Geometry } from './geometry.ts';

const RADIUS_PX = 9;
const MARK_Y = 18;
/** One sign for each side of a partition. */
const SIDES = '▲■●◆★✚✖';

/** Signs on the lanes that faults touch. */
export function FaultMarks({ faults, geometry }: { faults: readonly RecordedFault[]; geometry: Geometry }) {
  const signs = new Map<number, string>();
  for (const fault of faults) {
    for (const [side, group] of fault.groups.entries()) {
      // A repair of the network does not bring back a server that has just crashed.
      for (const node of group)
        if (signs.get(node) !== '✕' || fault.kind === 'restart') signs.set(node, signOf(fault, side));
    }
  }
  return (
    <>
      {[...signs].map(([node, sign]) => (
        <g key={node} class="fault-mark">
          <circle cx={geometry.x(node)} cy={MARK_Y} r={RADIUS_PX} />
          <text x={geometry.x(node)} y={MARK_Y + 4}>
            {sign}
          </text>
        </g>
      ))}
    </>
  );
}

function signOf({ kind, groups, isRepair }: RecordedFault, side: number): string {
  if (kind === 'restart') return '↻';
  if (isRepair) return '✓';
  if (kind === 'partition' && groups.length > 1) return SIDES[side % SIDES.length]!;
  return kind.startsWith('crash') ? '✕' : '⊘';
}

export function faultWords(run: RecordedRun, faults: readonly RecordedFault[]): string {
  const lines = faultLines(faults, (id) => run.name(id));
  return lines.map(({ text }) => text).join(' · ');
}
