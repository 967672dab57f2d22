import type { Status } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import { fitName } from './fit-name.ts';
import { termClass } from './format.ts';
import { type Geometry, THREAD_PX } from './geometry.ts';
import type { PageState } from './page-state.ts';

/** Lanes below this width have short words. */
const TIGHT_PX = 68;
const NAME_STYLE = 'bold 12.5px';

/** The names of the lanes, and what each node is at the selected moment. A click folds a lane, or unfolds it. */
export function LaneNames({ page, geometry }: { page: PageState; geometry: Geometry }) {
  const { run, folded, selected } = page;
  const names = run.record.nodes.map(({ name }, node) =>
    folded.value.has(node) ? [] : fitName(name, geometry.lane - 4, NAME_STYLE),
  );
  return (
    <div class={`lane-names ${names.some((lines) => lines.length > 1) ? 'tall' : ''}`}>
      {run.record.nodes.map(({ name, kind }, node) => {
        const isFolded = folded.value.has(node);
        // Neighbours that are folded share a thread and its button.
        if (isFolded && folded.value.has(node - 1)) return null;
        let count = 1;
        while (isFolded && folded.value.has(node + count)) count++;
        const status = run.statusAt(node, selected.value);
        const isTight = geometry.lane < TIGHT_PX;
        const says = kind === 'client' ? 'client' : describeStatus(status, isTight);
        const isTroubled = kind !== 'client' && (!status.isUp || status.isCutOff);
        const tone = isTroubled ? 'troubled' : status.role?.isLeader ? `leads ${termClass(status.role.term)}` : '';
        const unfolds = count === 1 ? name : `${count} lanes: ${name} and the next`;
        return (
          <button
            key={node}
            type="button"
            class={isFolded ? 'folded' : ''}
            title={isFolded ? `Unfold ${unfolds}` : `${name}: ${says}. Click to fold`}
            aria-label={isFolded ? `+${count}: unfold ${unfolds}` : `${name} ${says}`}
            aria-expanded={!isFolded}
            onClick={() => toggle(page, node, count)}
            style={{
              left: `${geometry.timeWidth + geometry.x(node)}px`,
              width: `${isFolded ? THREAD_PX : geometry.lane}px`,
            }}
          >
            {isFolded ? (
              `+${count}`
            ) : (
              <>
                <b>{names[node]?.join('\n')}</b> <small class={tone}>{says}</small>
              </>
            )}
          </button>
        );
      })}
    </div>
  );
}

function toggle({ folded }: PageState, node: number, count: number): void {
  const next = new Set(folded.value);
  if (next.has(node)) for (let other = node; other < node + count; other++) next.delete(other);
  else next.add(node);
  folded.value = next;
}

function describeStatus({ isUp, isCutOff, role }: Status, isTight: boolean): string {
  if (!isUp) return 'down';
  if (role === undefined || (role.term === 0 && !role.isLeader)) return isCutOff ? 'cut off' : 'up';
  const { term, isLeader } = role;
  if (isCutOff) return isTight ? 'cut off' : `t${term} · cut off`;
  if (isLeader) return isTight ? 'leads' : `leads t${term}`;
  return isTight ? `t${term}` : `term ${term}`;
}
