import type { TargetedPointerEvent } from 'preact';
import type { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import { fitText, widthOf } from './fit-name.ts';
import { formatMoment, letterOf, termClass, ticksBetween } from './format.ts';
import type { PageState } from './page-state.ts';
import { useWidth } from './use-width.ts';

const RIGHT_PX = 14;
const TOP_PX = 20;
const AXIS_PX = 16;
const PIN_PX = 16;
const TEXT_STYLE = '10.5px';
const ROLES_LEGEND = 'thick: leader · thin: follower';
const FAULTS_LEGEND = 'hatched: cut off · gap: down';

/** Height of a line with a name. */
const NAME_PX = 12;
/** Height of a lane that shares its name with others. */
const THIN_PX = 6;
/** With more servers, those of a group share a name. */
const NAMED_MAX = 7;
/** The overview always stays in view, so it leaves out folded lanes if it would be higher. */
const HEIGHT_MAX_PX = 66;

/** Servers that share one name in the overview. */
interface LaneGroup {
  name: string;
  nodes: readonly number[];
  top: number;
  height: number;
}

/** The whole run on one line of time: who led when, who was down or cut off, and where the key events are. */
export function Overview({ page }: { page: PageState }) {
  const { run, explanation } = page;
  const { ref, width } = useWidth<HTMLDivElement>();
  const { beginMs: from, endMs: to } = page;
  const groups = overviewLanes(run, page.folded.value);
  const height = TOP_PX + heightOf(groups) + AXIS_PX;
  const start = Math.min(width * 0.3, Math.max(40, ...groups.map(({ name }) => widthOf(name, TEXT_STYLE))) + 24);
  const scale = Math.max(1, width - start - RIGHT_PX) / (to - from);
  const x = (ms: number) => start + Math.max(0, ms - from) * scale;
  const nowMs = page.row.value?.atMs ?? 0;
  const nowX = x(nowMs);
  const seekTo = ({ clientX, currentTarget }: TargetedPointerEvent<SVGSVGElement>) =>
    seek(page, from + (clientX - currentTarget.getBoundingClientRect().left - start) / scale);

  if (width === 0) return <div class="overview" ref={ref} />;
  const places = explanation.keyEvents.map(({ event }) => x(run.step(event)!.atMs));
  return (
    <div
      class="overview"
      ref={ref}
      role="slider"
      tabIndex={0}
      aria-label="Moment of the run"
      aria-valuemin={0}
      aria-valuemax={Math.round(page.endMs)}
      aria-valuenow={Math.round(nowMs)}
      aria-valuetext={formatMoment(nowMs)}
    >
      <svg
        width={width}
        height={height}
        aria-hidden="true"
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          seekTo(event);
        }}
        onPointerMove={(event) => event.buttons === 1 && seekTo(event)}
      >
        <defs>
          <pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <rect width="2.4" height="5" />
          </pattern>
        </defs>
        {ticksBetween(from, to, (width - start) / 100).map((ms) => (
          <g key={ms} class="tick">
            <line x1={x(ms)} x2={x(ms)} y1={TOP_PX - 2} y2={height - AXIS_PX + 2} />
            <text x={Math.min(x(ms), width - 30)} y={height - 3}>
              {to < 3_000 ? `${+ms.toFixed(3)} ms` : `${+(ms / 1000).toFixed(3)} s`}
            </text>
          </g>
        ))}
        {groups.map(({ name, nodes, top, height: size }) => (
          <g key={top}>
            <text class="name" x={start - 8} y={TOP_PX + top + size / 2 + 3.5}>
              {fitText(name, start - 12, TEXT_STYLE)}
            </text>
            {nodes.map((node, place) => (
              <Lane
                key={node}
                page={page}
                node={node}
                y={TOP_PX + top + (place * size) / nodes.length}
                height={size / nodes.length}
                x={x}
              />
            ))}
          </g>
        ))}
        {explanation.keyEvents.map(({ role }, position) => (
          <g key={position} class={`pin-mark ${role}`}>
            <line x1={places[position]} x2={places[position]} y1={14} y2={height - AXIS_PX + 2} />
            <circle cx={pinAt(places, position)} cy={8} r={7.5} />
            <text x={pinAt(places, position)} y={11.5}>
              {letterOf(position)}
            </text>
          </g>
        ))}
        <g class="now">
          <line x1={nowX} x2={nowX} y1={TOP_PX - 4} y2={height - AXIS_PX + 4} />
          <path d={`M${nowX - 5} ${height - 8}h10l-5-6z`} />
        </g>
      </svg>
      <p class="legend">{run.hasRoles ? `${ROLES_LEGEND} · ${FAULTS_LEGEND}` : FAULTS_LEGEND}</p>
    </div>
  );
}

/** The place of a key event's letter. It moves to the left until the later ones have room. */
function pinAt(places: readonly number[], position: number): number {
  const rightmost = Math.min(...places.slice(position).map((later, distance) => later - distance * PIN_PX));
  return Math.max(rightmost, (position + 1) * PIN_PX);
}

/** Selects what is shown near a time, or else the next event. */
function seek(page: PageState, atMs: number): void {
  const shown = page.rows.value.filter(({ kind }) => kind !== 'fold');
  const nearest = shown.reduce<(typeof shown)[number] | undefined>(
    (best, row) => (best !== undefined && Math.abs(best.atMs - atMs) <= Math.abs(row.atMs - atMs) ? best : row),
    undefined,
  );
  const isNear = nearest !== undefined && Math.abs(nearest.atMs - atMs) < (page.endMs - page.beginMs) / 100;
  page.select(isNear ? nearest.moment : page.eventAt(atMs), { opensPanel: false });
}

interface LaneProps {
  page: PageState;
  node: number;
  y: number;
  height: number;
  /** The position of a time, ms. */
  x: (ms: number) => number;
}

function Lane({ page: { run, endMs }, node, y, height, x }: LaneProps) {
  const changes = run.changesOf(node);
  // A long run has thousands of spans. Those that look alike share one element, which the browser styles once.
  const outlines = new Map<string, string>();
  let hatched = '';
  for (const [place, { atMs, isUp, isCutOff, role }] of changes.entries()) {
    const left = x(atMs);
    const right = x(changes[place + 1]?.atMs ?? endMs);
    if (!isUp || right - left < 0.05) continue;
    const [size, width] = [role?.isLeader ? height - 2 : 2, Math.max(right - left, 0.6).toFixed(2)];
    const box = `M${left.toFixed(2)} ${y + (height - size) / 2}h${width}v${size}h-${width}z`;
    const look = `${termClass(role?.term ?? 0)} ${role?.isLeader ? 'leads' : ''}`;
    outlines.set(look, (outlines.get(look) ?? '') + box);
    if (isCutOff) hatched += box;
  }
  return (
    <g>
      {[...outlines].map(([look, outline]) => (
        <path key={look} class={`span ${look}`} d={outline} />
      ))}
      <path d={hatched} fill="url(#hatch)" />
    </g>
  );
}

/** Arranges the servers so that every name has a line. Where there is no room for all, the folded ones are left out. */
function overviewLanes(run: RecordedRun, folded: ReadonlySet<number>): LaneGroup[] {
  const servers = [...run.record.nodes.keys()].filter((node) => !run.isClient(node));
  const all = arrange(run, servers);
  const open = servers.filter((node) => !folded.has(node));
  return heightOf(all) <= HEIGHT_MAX_PX ? all : arrange(run, open);
}

function heightOf(groups: readonly LaneGroup[]): number {
  return groups.reduce((sum, { height }) => sum + height, 0);
}

function arrange(run: RecordedRun, servers: readonly number[]): LaneGroup[] {
  const stemOf = (node: number) =>
    servers.length > NAMED_MAX ? run.name(node).replace(/[ -]\d+[a-z]?$/, '') : run.name(node);
  const groups: LaneGroup[] = [];
  for (const stem of new Set(servers.map(stemOf))) {
    const nodes = servers.filter((node) => stemOf(node) === stem);
    const name = nodes.length === 1 ? run.name(nodes[0]!) : stem.replace(/[a-z]$/, '$&s');
    groups.push({ name, nodes, top: heightOf(groups), height: Math.max(NAME_PX, nodes.length * THIN_PX) });
  }
  return groups;
}
